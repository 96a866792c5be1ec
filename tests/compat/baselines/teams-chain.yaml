# Findings that 'faultline check' accepts as long as they get no worse.
# Delete an entry to see its finding again. In a merge, keep both sides.
faultline-baseline: 2
findings:
  - {file: prod/blog.yaml, service: db, code: FL201, severity: error, requirement: az, extent: {stops-writes: {az: 1}, stops-reads: {az: 1}}, message: "'db' stops if az a fails"}
  - {file: prod/blog.yaml, service: db, code: FL202, severity: error, requirement: az, extent: {loses-writes: {az: 1}, loss: {az: unbounded}}, message: "'db' may lose writes if az a fails"}
  - {file: prod/data.yaml, service: db, code: FL201, severity: error, requirement: az, extent: {stops-writes: {az: 1}, stops-reads: {az: 1}}, message: "'db' stops if az a fails"}
  - {file: prod/data.yaml, service: db, code: FL202, severity: error, requirement: az, extent: {loses-writes: {az: 1}, loss: {az: unbounded}}, message: "'db' may lose writes if az a fails"}
  - {file: prod/shop.yaml, service: db, code: FL201, severity: error, requirement: az, extent: {stops-writes: {az: 1}, stops-reads: {az: 1}}, message: "'db' stops if az a fails"}
  - {file: prod/shop.yaml, service: db, code: FL202, severity: error, requirement: az, extent: {loses-writes: {az: 1}, loss: {az: unbounded}}, message: "'db' may lose writes if az a fails"}
  - {file: prod/shop.yaml, service: web, code: FL204, severity: error, requirement: az, extent: {stops-writes: {az: 1}, stops-reads: {az: 1}}, message: "'web' stops if az a fails"}
