// A node-opcua client. Argument: a folder for its certificates. Answers each input line `[command, ...arguments]` with one line of JSON.
const readline = require("node:readline");
const ua = require("node-opcua");

const clientCertificateManager = new ua.OPCUACertificateManager({ rootFolder: process.argv[2], automaticallyAcceptUnknownCertificate: true });
const valueOf = (name) => ({ nodeId: name.startsWith("i=") ? name : `ns=2;s=${name}`, attributeId: ua.AttributeIds.Value });
const plain = (data) => [data.value.value, ua.DataType[data.value.dataType], data.statusCode.name, data.sourceTimestamp];
const changes = [];
let client, session;

const commands = {
  async connect(url, mode, userName, password, maxRetry = 0) {
    await client?.disconnect();
    const security = { securityMode: mode, securityPolicy: mode === "None" ? "None" : "Basic256Sha256" };
    client = ua.OPCUAClient.create({ ...security, clientCertificateManager, connectionStrategy: { maxRetry, initialDelay: 200, maxDelay: 500 } });
    await client.connect(url);
    session = await client.createSession(userName && { type: ua.UserTokenType.UserName, userName, password });
    return session.serverCertificate?.toString("base64");
  },
  read: async (...names) => (await session.read(names.map(valueOf))).map(plain),
  browse: async (nodeId) => (await session.browse(nodeId)).references.map((reference) => reference.browseName.name),
  write: async (name, dataType, value) => (await session.write({ ...valueOf(name), value: { value: { dataType, value } } })).name,
  async watch(name) {
    const subscription = await session.createSubscription2({ requestedPublishingInterval: 50, publishingEnabled: true });
    const filter = new ua.DataChangeFilter({ trigger: "StatusValue", deadbandType: ua.DeadbandType.Absolute, deadbandValue: 0.1 });
    const item = ua.ClientMonitoredItem.create(subscription, valueOf(name), { queueSize: 10, filter }, ua.TimestampsToReturn.Both);
    item.on("changed", (data) => changes.push(plain(data)));
  },
  changes: () => changes,
};

async function serve() {
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const [command, ...rest] = JSON.parse(line);
    const answer = await Promise.resolve(commands[command](...rest)).catch((error) => `refused: ${error.message}`);
    console.log(`answer ${JSON.stringify(answer ?? null)}`);
  }
}

serve();
