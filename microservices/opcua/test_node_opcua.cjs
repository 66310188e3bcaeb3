// A node-opcua server with small limits that trusts no client. Arguments: port, folder, and the machines in namespace order.
const ua = require("node-opcua");

const [port, folder, ...machines] = process.argv.slice(2);
const pki = (name) => new ua.OPCUACertificateManager({ rootFolder: `${folder}/${name}`, automaticallyAcceptUnknownCertificate: false });

async function serve() {
  const server = new ua.OPCUAServer({
    port: Number(port),
    host: "127.0.0.1",
    hostname: "127.0.0.1",
    serverCertificateManager: pki("pki"),
    userCertificateManager: pki("users"),
    nodeset_filename: [ua.nodesets.standard, ua.nodesets.di, ua.nodesets.autoId],
    serverCapabilities: { operationLimits: { maxNodesPerRead: 2, maxMonitoredItemsPerCall: 2 } },
  });
  await server.initialize();
  const space = server.engine.addressSpace;
  const add = (namespace, name, dataType, variant, status) =>
    namespace.addVariable({ organizedBy: space.rootFolder.objects, browseName: name, nodeId: `s=${name}`, dataType }).setValueFromSource(variant, status);
  for (const machine of machines) {
    add(space.registerNamespace(`urn:${machine}`), "Temperature", "Double", { dataType: "Double", value: machine === "press" ? 40 : 850 });
  }
  const press = space.getNamespace("urn:press");
  add(press, "Level", "Double", { dataType: "Double", value: 101.5 }, ua.StatusCodes.UncertainEngineeringUnitsExceeded);
  // A structure of the companion specification AutoID, with inherited and optional members, a union, and a list of structures.
  const scan = space.findDataType("RfidScanResult", space.getNamespaceIndex("http://opcfoundation.org/UA/AutoID/"));
  const sighting = [{ antenna: 1, strength: -60, timestamp: new Date(1000), currentPowerLevel: 3 }];
  const value = space.constructExtensionObject(scan, { codeType: "EPC", scanData: { string: "A7" }, timestamp: new Date(1000), sighting });
  add(press, "Scan", scan, { dataType: "ExtensionObject", value });
  await server.start();
}

serve();
