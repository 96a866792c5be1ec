"""The fix drills, by product."""
from fix_drill import Fixer
from fixes.patroni import PatroniFixer
from fixes.redis import RedisClusterFixer, SentinelFixer

FIXERS: dict[str, type[Fixer]] = {
    'patroni': PatroniFixer, 'redis': SentinelFixer, 'redis-cluster': RedisClusterFixer,
}
