faultline: 1
levels: [az, rack, node]
topology:
  az-0:
    rack-0-0: [n0, n3, n6, n9, n12, n15, n18, n21, n24, n27]
    rack-0-1: [n30, n33, n36, n39, n42, n45, n48, n51, n54, n57]
    rack-0-2: [n60, n63, n66, n69, n72, n75, n78, n81, n84, n87]
    rack-0-3: [n90, n93, n96, n99]
  az-1:
    rack-1-0: [n1, n4, n7, n10, n13, n16, n19, n22, n25, n28]
    rack-1-1: [n31, n34, n37, n40, n43, n46, n49, n52, n55, n58]
    rack-1-2: [n61, n64, n67, n70, n73, n76, n79, n82, n85, n88]
    rack-1-3: [n91, n94, n97]
  az-2:
    rack-2-0: [n2, n5, n8, n11, n14, n17, n20, n23, n26, n29]
    rack-2-1: [n32, n35, n38, n41, n44, n47, n50, n53, n56, n59]
    rack-2-2: [n62, n65, n68, n71, n74, n77, n80, n83, n86, n89]
    rack-2-3: [n92, n95, n98]
domains:
  az: {mtbf: 2y, mttr: 4h}
  node: {mtbf: 1y, mttr: 2h}
services:
  db-0:
    system: etcd
    survive: [az]
    replicas: [n0, n79, n65]
  db-1:
    system: mongodb
    survive: [az]
    replicas: [n34, n99, n23]
  db-2:
    system: postgres-patroni
    survive: [az]
    replicas: [n18, n14, n58]
  db-3:
    system: galera
    survive: [az]
    replicas: [n70, n59, n81]
  db-4:
    system: etcd
    survive: [az]
    replicas: [n3, n27, n4]
  db-5:
    system: mongodb
    survive: [az]
    replicas: [n23, n91, n9]
  db-6:
    system: postgres-patroni
    survive: [az]
    replicas: [n21, n44, n16]
  db-7:
    system: galera
    survive: [az]
    replicas: [n13, n5, n6]
  db-8:
    system: etcd
    survive: [az]
    replicas: [n96, n73, n83]
  db-9:
    system: mongodb
    survive: [az]
    replicas: [n64, n8, n57]
  db-10:
    system: postgres-patroni
    survive: [az]
    replicas: [n31, n21, n74]
  db-11:
    system: galera
    survive: [az]
    replicas: [n29, n97, n12]
  db-12:
    system: etcd
    survive: [az]
    replicas: [n66, n97, n62]
  db-13:
    system: mongodb
    survive: [az]
    replicas: [n35, n4, n93]
  db-14:
    system: postgres-patroni
    survive: [az]
    replicas: [n18, n73, n59]
  db-15:
    system: galera
    survive: [az]
    replicas: [n86, n9, n85]
  db-16:
    system: etcd
    survive: [az]
    replicas: [n42, n0, n31]
  db-17:
    system: mongodb
    survive: [az]
    replicas: [n13, n89, n45]
  db-18:
    system: postgres-patroni
    survive: [az]
    replicas: [n53, n82, n81]
  db-19:
    system: galera
    survive: [az]
    replicas: [n43, n48, n71]
  db-20:
    system: etcd
    survive: [az]
    replicas: [n79, n95, n99]
  db-21:
    system: mongodb
    survive: [az]
    replicas: [n30, n40, n44]
  db-22:
    system: postgres-patroni
    survive: [az]
    replicas: [n63, n32, n25]
  db-23:
    system: galera
    survive: [az]
    replicas: [n71, n19, n12]
  db-24:
    system: etcd
    survive: [az]
    replicas: [n32, n69, n61]
  db-25:
    system: mongodb
    survive: [az]
    replicas: [n40, n9, n29]
  db-26:
    system: postgres-patroni
    survive: [az]
    replicas: [n61, n62, n66]
  db-27:
    system: galera
    survive: [az]
    replicas: [n54, n67, n26]
  db-28:
    system: etcd
    survive: [az]
    replicas: [n60, n71, n10]
  db-29:
    system: mongodb
    survive: [az]
    replicas: [n11, n45, n1]
  db-30:
    system: postgres-patroni
    survive: [az]
    replicas: [n74, n36, n43]
  db-31:
    system: galera
    survive: [az]
    replicas: [n6, n14, n79]
  db-32:
    system: etcd
    survive: [az]
    replicas: [n77, n97, n3]
  db-33:
    system: mongodb
    survive: [az]
    replicas: [n35, n37, n45]
  db-34:
    system: postgres-patroni
    survive: [az]
    replicas: [n46, n92, n60]
  db-35:
    system: galera
    survive: [az]
    replicas: [n38, n84, n64]
  db-36:
    system: etcd
    survive: [az]
    replicas: [n26, n97, n12]
  db-37:
    system: mongodb
    survive: [az]
    replicas: [n64, n57, n32]
  db-38:
    system: postgres-patroni
    survive: [az]
    replicas: [n21, n19, n53]
  db-39:
    system: galera
    survive: [az]
    replicas: [n2, n93, n49]
  app-0-0:
    system: load-balancer
    survive: [az]
    needs: [db-0, db-20, db-32, db-5]
    replicas: [n25, n69, n32]
  app-0-1:
    system: load-balancer
    survive: [az]
    needs: [db-18, db-39]
    replicas: [n48, n65, n91]
  app-0-2:
    system: load-balancer
    survive: [az]
    needs: [db-13]
    replicas: [n90, n56, n1]
  app-0-3:
    system: load-balancer
    survive: [az]
    needs: [db-0, db-23, db-3, db-34]
    replicas: [n57, n4, n83]
  app-0-4:
    system: load-balancer
    survive: [az]
    needs: [db-22, db-29, db-39]
    replicas: [n63, n52, n98]
  app-0-5:
    system: load-balancer
    survive: [az]
    needs: [db-31]
    replicas: [n15, n23, n16]
  app-0-6:
    system: load-balancer
    survive: [az]
    needs: [db-14, db-16, db-28]
    replicas: [n86, n90, n7]
  app-0-7:
    system: load-balancer
    survive: [az]
    needs: [db-12, db-32]
    replicas: [n23, n94, n72]
  app-0-8:
    system: load-balancer
    survive: [az]
    needs: [db-1, db-38, db-4, db-7]
    replicas: [n1, n84, n50]
  app-0-9:
    system: load-balancer
    survive: [az]
    needs: [db-26, db-39]
    replicas: [n22, n80, n93]
  app-0-10:
    system: load-balancer
    survive: [az]
    needs: [db-17, db-3, db-7]
    replicas: [n40, n56, n99]
  app-0-11:
    system: load-balancer
    survive: [az]
    needs: [db-20, db-4, db-7]
    replicas: [n19, n33, n53]
  app-0-12:
    system: load-balancer
    survive: [az]
    needs: [db-14, db-26]
    replicas: [n58, n72, n47]
  app-0-13:
    system: load-balancer
    survive: [az]
    needs: [db-12, db-18, db-2, db-36]
    replicas: [n94, n65, n30]
  app-0-14:
    system: load-balancer
    survive: [az]
    needs: [db-26]
    replicas: [n53, n9, n10]
  app-0-15:
    system: load-balancer
    survive: [az]
    needs: [db-22]
    replicas: [n36, n19, n71]
  app-0-16:
    system: load-balancer
    survive: [az]
    needs: [db-23, db-28, db-39]
    replicas: [n39, n83, n70]
  app-0-17:
    system: load-balancer
    survive: [az]
    needs: [db-11, db-12, db-22, db-25]
    replicas: [n78, n77, n25]
  app-0-18:
    system: load-balancer
    survive: [az]
    needs: [db-30, db-35]
    replicas: [n92, n46, n27]
  app-0-19:
    system: load-balancer
    survive: [az]
    needs: [db-8]
    replicas: [n75, n26, n4]
  app-0-20:
    system: load-balancer
    survive: [az]
    needs: [db-17, db-3, db-33, db-38]
    replicas: [n12, n7, n2]
  app-0-21:
    system: load-balancer
    survive: [az]
    needs: [db-11, db-21]
    replicas: [n45, n69, n46]
  app-0-22:
    system: load-balancer
    survive: [az]
    needs: [db-19, db-39, db-8]
    replicas: [n22, n63, n5]
  app-0-23:
    system: load-balancer
    survive: [az]
    needs: [db-23, db-24]
    replicas: [n79, n21, n77]
  app-0-24:
    system: load-balancer
    survive: [az]
    needs: [db-26, db-39, db-4, db-6]
    replicas: [n65, n66, n46]
  app-0-25:
    system: load-balancer
    survive: [az]
    needs: [db-10, db-26, db-32, db-35]
    replicas: [n13, n89, n54]
  app-0-26:
    system: load-balancer
    survive: [az]
    needs: [db-19, db-30, db-4]
    replicas: [n28, n47, n18]
  app-0-27:
    system: load-balancer
    survive: [az]
    needs: [db-10, db-22, db-31, db-36]
    replicas: [n28, n62, n93]
  app-0-28:
    system: load-balancer
    survive: [az]
    needs: [db-1, db-23]
    replicas: [n56, n54, n7]
  app-0-29:
    system: load-balancer
    survive: [az]
    needs: [db-24]
    replicas: [n75, n65, n43]
  app-0-30:
    system: load-balancer
    survive: [az]
    needs: [db-3]
    replicas: [n57, n49, n35]
  app-0-31:
    system: load-balancer
    survive: [az]
    needs: [db-12, db-36]
    replicas: [n81, n28, n5]
  app-0-32:
    system: load-balancer
    survive: [az]
    needs: [db-11, db-23, db-37]
    replicas: [n7, n53, n24]
  app-0-33:
    system: load-balancer
    survive: [az]
    needs: [db-38, db-39]
    replicas: [n30, n17, n67]
  app-0-34:
    system: load-balancer
    survive: [az]
    needs: [db-26, db-37]
    replicas: [n22, n50, n39]
  app-0-35:
    system: load-balancer
    survive: [az]
    needs: [db-6, db-9]
    replicas: [n58, n74, n66]
  app-0-36:
    system: load-balancer
    survive: [az]
    needs: [db-20, db-36]
    replicas: [n4, n36, n11]
  app-0-37:
    system: load-balancer
    survive: [az]
    needs: [db-13, db-19, db-33]
    replicas: [n66, n36, n52]
  app-0-38:
    system: load-balancer
    survive: [az]
    needs: [db-14, db-15, db-23, db-30]
    replicas: [n44, n63, n43]
  app-0-39:
    system: load-balancer
    survive: [az]
    needs: [db-11, db-2, db-32, db-35]
    replicas: [n32, n24, n28]
  app-1-0:
    system: load-balancer
    survive: [az]
    needs: [app-0-12, app-0-24, db-28]
    replicas: [n50, n85, n66]
  app-1-1:
    system: load-balancer
    survive: [az]
    needs: [app-0-2]
    replicas: [n22, n90, n92]
  app-1-2:
    system: load-balancer
    survive: [az]
    needs: [db-18]
    replicas: [n98, n30, n64]
  app-1-3:
    system: load-balancer
    survive: [az]
    needs: [db-11, db-35]
    replicas: [n56, n33, n37]
  app-1-4:
    system: load-balancer
    survive: [az]
    needs: [db-0, db-26]
    replicas: [n81, n70, n26]
  app-1-5:
    system: load-balancer
    survive: [az]
    needs: [app-0-0]
    replicas: [n56, n61, n60]
  app-1-6:
    system: load-balancer
    survive: [az]
    needs: [app-0-23, db-34, db-36]
    replicas: [n45, n44, n73]
  app-1-7:
    system: load-balancer
    survive: [az]
    needs: [app-0-0, app-0-23, app-0-34]
    replicas: [n22, n44, n27]
  app-1-8:
    system: load-balancer
    survive: [az]
    needs: [app-0-30]
    replicas: [n57, n79, n8]
  app-1-9:
    system: load-balancer
    survive: [az]
    needs: [app-0-24, app-0-5, app-0-7, db-17]
    replicas: [n61, n35, n36]
  app-1-10:
    system: load-balancer
    survive: [az]
    needs: [app-0-0, app-0-2]
    replicas: [n66, n68, n88]
  app-1-11:
    system: load-balancer
    survive: [az]
    needs: [db-19]
    replicas: [n68, n73, n48]
  app-1-12:
    system: load-balancer
    survive: [az]
    needs: [app-0-15, app-0-39, db-28]
    replicas: [n40, n45, n50]
  app-1-13:
    system: load-balancer
    survive: [az]
    needs: [db-3, db-32]
    replicas: [n27, n7, n77]
  app-1-14:
    system: load-balancer
    survive: [az]
    needs: [app-0-30, app-0-9, db-8]
    replicas: [n34, n15, n14]
  app-1-15:
    system: load-balancer
    survive: [az]
    needs: [app-0-11, app-0-13, db-32]
    replicas: [n89, n54, n46]
  app-1-16:
    system: load-balancer
    survive: [az]
    needs: [app-0-0, app-0-1, db-27, db-30]
    replicas: [n71, n85, n57]
  app-1-17:
    system: load-balancer
    survive: [az]
    needs: [app-0-18, db-1, db-11]
    replicas: [n87, n86, n13]
  app-1-18:
    system: load-balancer
    survive: [az]
    needs: [app-0-2, app-0-33, app-0-37, db-39]
    replicas: [n40, n84, n14]
  app-1-19:
    system: load-balancer
    survive: [az]
    needs: [app-0-0, app-0-6, app-0-8, db-30]
    replicas: [n92, n63, n43]
  app-1-20:
    system: load-balancer
    survive: [az]
    needs: [app-0-22, app-0-9]
    replicas: [n6, n97, n86]
  app-1-21:
    system: load-balancer
    survive: [az]
    needs: [app-0-15, app-0-18, db-38]
    replicas: [n30, n32, n52]
  app-1-22:
    system: load-balancer
    survive: [az]
    needs: [app-0-16, app-0-2, db-11]
    replicas: [n71, n9, n97]
  app-1-23:
    system: load-balancer
    survive: [az]
    needs: [app-0-19, app-0-5, db-30]
    replicas: [n42, n11, n91]
  app-1-24:
    system: load-balancer
    survive: [az]
    needs: [app-0-12, db-12]
    replicas: [n51, n4, n11]
  app-1-25:
    system: load-balancer
    survive: [az]
    needs: [app-0-34, db-15, db-35]
    replicas: [n88, n6, n8]
  app-1-26:
    system: load-balancer
    survive: [az]
    needs: [app-0-12, app-0-16, app-0-31, db-32]
    replicas: [n72, n16, n62]
  app-1-27:
    system: load-balancer
    survive: [az]
    needs: [app-0-13]
    replicas: [n42, n38, n79]
  app-1-28:
    system: load-balancer
    survive: [az]
    needs: [db-2]
    replicas: [n46, n24, n38]
  app-1-29:
    system: load-balancer
    survive: [az]
    needs: [app-0-7, db-36]
    replicas: [n8, n99, n1]
  app-1-30:
    system: load-balancer
    survive: [az]
    needs: [db-21, db-8]
    replicas: [n67, n65, n39]
  app-1-31:
    system: load-balancer
    survive: [az]
    needs: [app-0-32, db-38]
    replicas: [n43, n74, n75]
  app-1-32:
    system: load-balancer
    survive: [az]
    needs: [db-18]
    replicas: [n32, n21, n7]
  app-1-33:
    system: load-balancer
    survive: [az]
    needs: [app-0-22, app-0-27, db-30, db-4]
    replicas: [n10, n86, n78]
  app-1-34:
    system: load-balancer
    survive: [az]
    needs: [app-0-0, app-0-10, db-12]
    replicas: [n57, n95, n70]
  app-1-35:
    system: load-balancer
    survive: [az]
    needs: [app-0-39]
    replicas: [n5, n16, n45]
  app-1-36:
    system: load-balancer
    survive: [az]
    needs: [app-0-0, app-0-16, app-0-2, app-0-20]
    replicas: [n35, n52, n57]
  app-1-37:
    system: load-balancer
    survive: [az]
    needs: [app-0-32, db-1]
    replicas: [n27, n94, n86]
  app-1-38:
    system: load-balancer
    survive: [az]
    needs: [db-6]
    replicas: [n70, n75, n98]
  app-1-39:
    system: load-balancer
    survive: [az]
    needs: [app-0-7, db-2]
    replicas: [n97, n68, n30]
  app-2-0:
    system: load-balancer
    survive: [az]
    needs: [app-0-13]
    replicas: [n79, n56, n27]
  app-2-1:
    system: load-balancer
    survive: [az]
    needs: [app-0-28]
    replicas: [n51, n47, n49]
  app-2-2:
    system: load-balancer
    survive: [az]
    needs: [db-36]
    replicas: [n79, n29, n48]
  app-2-3:
    system: load-balancer
    survive: [az]
    needs: [app-0-28, app-0-3, app-1-11, db-9]
    replicas: [n89, n43, n45]
  app-2-4:
    system: load-balancer
    survive: [az]
    needs: [db-30]
    replicas: [n28, n87, n38]
  app-2-5:
    system: load-balancer
    survive: [az]
    needs: [app-0-4, app-1-25, app-1-28, db-1]
    replicas: [n38, n43, n87]
  app-2-6:
    system: load-balancer
    survive: [az]
    needs: [app-0-28, app-1-1]
    replicas: [n86, n52, n75]
  app-2-7:
    system: load-balancer
    survive: [az]
    needs: [app-0-19, app-1-25, app-1-31]
    replicas: [n88, n90, n83]
  app-2-8:
    system: load-balancer
    survive: [az]
    needs: [db-11]
    replicas: [n15, n11, n16]
  app-2-9:
    system: load-balancer
    survive: [az]
    needs: [db-34]
    replicas: [n59, n49, n24]
  app-2-10:
    system: load-balancer
    survive: [az]
    needs: [app-0-30, app-1-15, app-1-23]
    replicas: [n95, n4, n96]
  app-2-11:
    system: load-balancer
    survive: [az]
    needs: [app-0-13]
    replicas: [n74, n82, n39]
  app-2-12:
    system: load-balancer
    survive: [az]
    needs: [app-1-0, app-1-1, app-1-12]
    replicas: [n76, n12, n8]
  app-2-13:
    system: load-balancer
    survive: [az]
    needs: [app-1-16, app-1-30, db-37]
    replicas: [n93, n95, n10]
  app-2-14:
    system: load-balancer
    survive: [az]
    needs: [app-0-1, app-1-23, db-16, db-18]
    replicas: [n44, n72, n31]
  app-2-15:
    system: load-balancer
    survive: [az]
    needs: [app-0-18, app-1-25, db-22]
    replicas: [n22, n2, n6]
  app-2-16:
    system: load-balancer
    survive: [az]
    needs: [app-0-1, app-0-7, app-1-0, app-1-12]
    replicas: [n70, n11, n30]
  app-2-17:
    system: load-balancer
    survive: [az]
    needs: [app-1-1]
    replicas: [n37, n41, n36]
  app-2-18:
    system: load-balancer
    survive: [az]
    needs: [app-0-38, app-1-0, app-1-2, app-1-31]
    replicas: [n55, n50, n63]
  app-2-19:
    system: load-balancer
    survive: [az]
    needs: [app-0-1]
    replicas: [n31, n75, n68]
  app-2-20:
    system: load-balancer
    survive: [az]
    needs: [app-1-1, app-1-9]
    replicas: [n31, n36, n59]
  app-2-21:
    system: load-balancer
    survive: [az]
    needs: [app-0-14, app-1-6, db-28]
    replicas: [n50, n9, n28]
  app-2-22:
    system: load-balancer
    survive: [az]
    needs: [db-26]
    replicas: [n50, n78, n61]
  app-2-23:
    system: load-balancer
    survive: [az]
    needs: [app-0-2, app-0-37, db-26]
    replicas: [n58, n6, n20]
  app-2-24:
    system: load-balancer
    survive: [az]
    needs: [app-0-14, app-1-11]
    replicas: [n88, n29, n81]
  app-2-25:
    system: load-balancer
    survive: [az]
    needs: [app-0-0, app-0-18, app-0-21]
    replicas: [n39, n19, n14]
  app-2-26:
    system: load-balancer
    survive: [az]
    needs: [app-0-16, app-0-30]
    replicas: [n31, n93, n2]
  app-2-27:
    system: load-balancer
    survive: [az]
    needs: [app-1-1, app-1-25]
    replicas: [n96, n98, n43]
  app-2-28:
    system: load-balancer
    survive: [az]
    needs: [app-0-1]
    replicas: [n19, n23, n45]
  app-2-29:
    system: load-balancer
    survive: [az]
    needs: [app-0-1, app-0-2, app-0-24]
    replicas: [n68, n37, n81]
  app-2-30:
    system: load-balancer
    survive: [az]
    needs: [app-0-16, db-16]
    replicas: [n69, n11, n19]
  app-2-31:
    system: load-balancer
    survive: [az]
    needs: [app-0-36, app-1-26]
    replicas: [n63, n74, n91]
  app-2-32:
    system: load-balancer
    survive: [az]
    needs: [app-0-1, app-1-13]
    replicas: [n36, n49, n2]
  app-2-33:
    system: load-balancer
    survive: [az]
    needs: [app-0-0, db-13]
    replicas: [n97, n72, n2]
  app-2-34:
    system: load-balancer
    survive: [az]
    needs: [app-0-30]
    replicas: [n8, n84, n79]
  app-2-35:
    system: load-balancer
    survive: [az]
    needs: [app-1-14, app-1-37, db-0]
    replicas: [n47, n1, n3]
  app-2-36:
    system: load-balancer
    survive: [az]
    needs: [app-1-4, db-25, db-28]
    replicas: [n90, n95, n67]
  app-2-37:
    system: load-balancer
    survive: [az]
    needs: [app-1-15, app-1-25, db-25, db-30]
    replicas: [n8, n9, n16]
  app-2-38:
    system: load-balancer
    survive: [az]
    needs: [app-0-33, app-1-1, app-1-27, db-28]
    replicas: [n26, n15, n37]
  app-2-39:
    system: load-balancer
    survive: [az]
    needs: [app-1-30, app-1-7]
    replicas: [n62, n39, n58]
  app-3-0:
    system: load-balancer
    survive: [az]
    needs: [app-0-0, app-0-2, app-1-24]
    replicas: [n9, n16, n26]
  app-3-1:
    system: load-balancer
    survive: [az]
    needs: [app-0-24, app-1-2, app-1-21, app-2-32]
    replicas: [n87, n65, n31]
  app-3-2:
    system: load-balancer
    survive: [az]
    needs: [app-0-1]
    replicas: [n51, n88, n44]
  app-3-3:
    system: load-balancer
    survive: [az]
    needs: [app-0-16, app-1-1]
    replicas: [n22, n96, n32]
  app-3-4:
    system: load-balancer
    survive: [az]
    needs: [app-2-1, db-32]
    replicas: [n96, n85, n71]
  app-3-5:
    system: load-balancer
    survive: [az]
    needs: [app-0-2, db-11]
    replicas: [n21, n55, n5]
  app-3-6:
    system: load-balancer
    survive: [az]
    needs: [app-0-18, app-2-33, app-2-39]
    replicas: [n30, n41, n82]
  app-3-7:
    system: load-balancer
    survive: [az]
    needs: [app-0-28, app-1-7]
    replicas: [n30, n18, n16]
  app-3-8:
    system: load-balancer
    survive: [az]
    needs: [app-0-0, app-0-28, app-2-30, db-1]
    replicas: [n99, n26, n28]
  app-3-9:
    system: load-balancer
    survive: [az]
    needs: [app-1-8]
    replicas: [n55, n6, n89]
  app-3-10:
    system: load-balancer
    survive: [az]
    needs: [app-1-10, app-1-8]
    replicas: [n96, n34, n65]
  app-3-11:
    system: load-balancer
    survive: [az]
    needs: [app-1-6, db-38]
    replicas: [n62, n94, n72]
  app-3-12:
    system: load-balancer
    survive: [az]
    needs: [app-1-26, app-2-37]
    replicas: [n2, n45, n52]
  app-3-13:
    system: load-balancer
    survive: [az]
    needs: [app-1-0, app-1-1, app-1-16, db-36]
    replicas: [n25, n15, n5]
  app-3-14:
    system: load-balancer
    survive: [az]
    needs: [app-0-13]
    replicas: [n92, n15, n34]
  app-3-15:
    system: load-balancer
    survive: [az]
    needs: [app-2-31]
    replicas: [n81, n67, n95]
  app-3-16:
    system: load-balancer
    survive: [az]
    needs: [app-2-1]
    replicas: [n1, n77, n12]
  app-3-17:
    system: load-balancer
    survive: [az]
    needs: [app-1-26, app-1-7]
    replicas: [n23, n79, n90]
  app-3-18:
    system: load-balancer
    survive: [az]
    needs: [app-2-0]
    replicas: [n26, n90, n34]
  app-3-19:
    system: load-balancer
    survive: [az]
    needs: [app-0-21, app-2-23, app-2-34, app-2-7]
    replicas: [n3, n85, n74]
  app-3-20:
    system: load-balancer
    survive: [az]
    needs: [app-1-11]
    replicas: [n28, n57, n53]
  app-3-21:
    system: load-balancer
    survive: [az]
    needs: [app-0-3, app-1-1]
    replicas: [n9, n94, n80]
  app-3-22:
    system: load-balancer
    survive: [az]
    needs: [app-2-35]
    replicas: [n61, n78, n47]
  app-3-23:
    system: load-balancer
    survive: [az]
    needs: [app-1-0, db-14]
    replicas: [n42, n49, n83]
  app-3-24:
    system: load-balancer
    survive: [az]
    needs: [app-1-14, app-1-28, app-2-0, db-38]
    replicas: [n58, n71, n6]
  app-3-25:
    system: load-balancer
    survive: [az]
    needs: [app-1-3, db-6]
    replicas: [n75, n43, n47]
  app-3-26:
    system: load-balancer
    survive: [az]
    needs: [app-1-10, app-1-15, app-2-19, app-2-36]
    replicas: [n11, n36, n97]
  app-3-27:
    system: load-balancer
    survive: [az]
    needs: [app-0-6, app-1-2, db-3]
    replicas: [n19, n33, n32]
  app-3-28:
    system: load-balancer
    survive: [az]
    needs: [app-0-0, app-0-34, app-1-1, app-2-35]
    replicas: [n30, n67, n2]
  app-3-29:
    system: load-balancer
    survive: [az]
    needs: [db-34]
    replicas: [n48, n52, n5]
  app-3-30:
    system: load-balancer
    survive: [az]
    needs: [app-0-2, app-1-3]
    replicas: [n81, n88, n23]
  app-3-31:
    system: load-balancer
    survive: [az]
    needs: [app-0-20, app-1-0, app-2-15]
    replicas: [n81, n70, n35]
  app-3-32:
    system: load-balancer
    survive: [az]
    needs: [app-1-1, app-2-38, app-2-9]
    replicas: [n29, n46, n87]
  app-3-33:
    system: load-balancer
    survive: [az]
    needs: [app-1-35, app-2-2]
    replicas: [n96, n35, n76]
  app-3-34:
    system: load-balancer
    survive: [az]
    needs: [app-1-10]
    replicas: [n92, n7, n21]
  app-3-35:
    system: load-balancer
    survive: [az]
    needs: [app-1-5, app-2-2]
    replicas: [n81, n25, n77]
  app-3-36:
    system: load-balancer
    survive: [az]
    needs: [app-1-13]
    replicas: [n27, n79, n20]
  app-3-37:
    system: load-balancer
    survive: [az]
    needs: [app-0-16, app-0-18, app-0-34, db-29]
    replicas: [n24, n71, n7]
  app-3-38:
    system: load-balancer
    survive: [az]
    needs: [app-0-19, app-0-23, app-0-37, app-1-20]
    replicas: [n81, n49, n38]
  app-3-39:
    system: load-balancer
    survive: [az]
    needs: [app-0-0, app-2-1, app-2-6, db-13]
    replicas: [n87, n92, n10]
