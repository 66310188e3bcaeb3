import static org.eclipse.milo.opcua.stack.core.types.builtin.unsigned.UInteger.MIN;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.eclipse.milo.opcua.sdk.core.AccessLevel;
import org.eclipse.milo.opcua.sdk.core.Reference;
import org.eclipse.milo.opcua.sdk.server.EndpointConfig;
import org.eclipse.milo.opcua.sdk.server.ManagedNamespaceWithLifecycle;
import org.eclipse.milo.opcua.sdk.server.OpcUaServer;
import org.eclipse.milo.opcua.sdk.server.OpcUaServerConfig;
import org.eclipse.milo.opcua.sdk.server.identity.UsernameIdentityValidator;
import org.eclipse.milo.opcua.sdk.server.items.DataItem;
import org.eclipse.milo.opcua.sdk.server.items.MonitoredItem;
import org.eclipse.milo.opcua.sdk.server.nodes.UaDataTypeNode;
import org.eclipse.milo.opcua.sdk.server.nodes.UaVariableNode;
import org.eclipse.milo.opcua.sdk.server.util.SubscriptionModel;
import org.eclipse.milo.opcua.stack.core.NodeIds;
import org.eclipse.milo.opcua.stack.core.encoding.binary.OpcUaBinaryEncoder;
import org.eclipse.milo.opcua.stack.core.security.DefaultApplicationGroup;
import org.eclipse.milo.opcua.stack.core.security.DefaultCertificateManager;
import org.eclipse.milo.opcua.stack.core.security.DefaultServerCertificateValidator;
import org.eclipse.milo.opcua.stack.core.security.MemoryCertificateQuarantine;
import org.eclipse.milo.opcua.stack.core.security.MemoryCertificateStore;
import org.eclipse.milo.opcua.stack.core.security.MemoryTrustListManager;
import org.eclipse.milo.opcua.stack.core.security.RsaSha256CertificateFactory;
import org.eclipse.milo.opcua.stack.core.security.SecurityPolicy;
import org.eclipse.milo.opcua.stack.core.types.builtin.ByteString;
import org.eclipse.milo.opcua.stack.core.types.builtin.DataValue;
import org.eclipse.milo.opcua.stack.core.types.builtin.ExtensionObject;
import org.eclipse.milo.opcua.stack.core.types.builtin.LocalizedText;
import org.eclipse.milo.opcua.stack.core.types.builtin.NodeId;
import org.eclipse.milo.opcua.stack.core.types.builtin.Variant;
import org.eclipse.milo.opcua.stack.core.types.enumerated.MessageSecurityMode;
import org.eclipse.milo.opcua.stack.core.types.enumerated.StructureType;
import org.eclipse.milo.opcua.stack.core.types.structured.StructureDefinition;
import org.eclipse.milo.opcua.stack.core.types.structured.StructureField;
import org.eclipse.milo.opcua.stack.core.util.CertificateUtil;
import org.eclipse.milo.opcua.stack.transport.server.tcp.OpcTcpServerTransport;
import org.eclipse.milo.opcua.stack.transport.server.tcp.OpcTcpServerTransportConfig;

/**
 * Runs two Eclipse Milo servers that demand encryption and a user. The first also answers unsecured discovery at
 * /discovery. Arguments: their ports. The working directory has server.pem, server.key and the trusted device.pem.
 */
public class MiloServer {

    public static void main(String[] args) throws Exception {
        start(Integer.parseInt(args[0]), true);
        start(Integer.parseInt(args[1]), false);
        Thread.currentThread().join();
    }

    private static void start(int port, boolean hasDiscovery) throws Exception {
        X509Certificate certificate = readCertificate("server.pem");
        byte[] key = Base64.getMimeDecoder()
                .decode(Files.readString(Path.of("server.key")).replaceAll("-----.*-----", ""));
        var keys = new KeyPair(
                certificate.getPublicKey(),
                KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(key)));
        var trust = new MemoryTrustListManager();
        trust.addTrustedCertificate(readCertificate("device.pem"));
        var rejected = new MemoryCertificateQuarantine();
        var factory = new RsaSha256CertificateFactory() {
            @Override
            protected KeyPair createRsaSha256KeyPair() {
                return keys;
            }

            @Override
            protected X509Certificate[] createRsaSha256CertificateChain(KeyPair pair) {
                return new X509Certificate[] {certificate};
            }
        };
        var group = DefaultApplicationGroup.createAndInitialize(
                trust, new MemoryCertificateStore(), factory, new DefaultServerCertificateValidator(trust, rejected));
        var plain = EndpointConfig.newBuilder()
                .setBindAddress("127.0.0.1")
                .setHostname("127.0.0.1")
                .setBindPort(port)
                .setCertificate(certificate)
                .addTokenPolicies(OpcUaServerConfig.USER_TOKEN_POLICY_USERNAME);
        Set<EndpointConfig> endpoints = new HashSet<>();
        endpoints.add(plain.copy()
                .setSecurityPolicy(SecurityPolicy.Basic256Sha256)
                .setSecurityMode(MessageSecurityMode.SignAndEncrypt)
                .build());
        if (hasDiscovery) {
            endpoints.add(plain.copy().setPath("/discovery").build());
        }
        var config = OpcUaServerConfig.builder()
                .setApplicationUri("urn:aion:server")
                .setEndpoints(endpoints)
                .setCertificateManager(new DefaultCertificateManager(rejected, group))
                .setIdentityValidator(new UsernameIdentityValidator(
                        login -> login.getPassword().equals("sesame")))
                .build();
        var transport = OpcTcpServerTransportConfig.newBuilder().build();
        var server = new OpcUaServer(config, profile -> new OpcTcpServerTransport(transport));
        new Press(server).startup();
        server.startup().get();
    }

    private static X509Certificate readCertificate(String file) throws Exception {
        return CertificateUtil.decodeCertificate(Files.readAllBytes(Path.of(file)));
    }

    /** The namespace urn:press, with the Int16 "Speed" and the nested structure "Robot". */
    private static final class Press extends ManagedNamespaceWithLifecycle {

        private final SubscriptionModel subscriptions;

        Press(OpcUaServer server) {
            super(server, "urn:press");
            subscriptions = new SubscriptionModel(server, this);
            getLifecycleManager().addLifecycle(subscriptions);
            addVariable("Speed", NodeIds.Int16, (short) 0);
            NodeId axis = addStructure("Axis", field("Position", NodeIds.Double, -1), field("On", NodeIds.Boolean, -1));
            NodeId robot = addStructure("RobotType", field("Name", NodeIds.String, -1), field("Axes", axis, 1));
            ByteBuf body = Unpooled.buffer();
            var encoder = new OpcUaBinaryEncoder(server.getStaticEncodingContext()).setBuffer(body);
            encoder.encodeString("arm");
            encoder.encodeInt32(2);
            for (double position : new double[] {1.5, -90}) {
                encoder.encodeDouble(position);
                encoder.encodeBoolean(position > 0);
            }
            ByteString bytes = ByteString.of(ByteBufUtil.getBytes(body));
            addVariable("Robot", robot, ExtensionObject.of(bytes, newNodeId("RobotType.binary")));
        }

        private void addVariable(String name, NodeId type, Object value) {
            new UaVariableNode.UaVariableNodeBuilder(getNodeContext())
                    .setNodeId(newNodeId(name))
                    .setBrowseName(newQualifiedName(name))
                    .setDisplayName(LocalizedText.english(name))
                    .setDataType(type)
                    .setAccessLevel(AccessLevel.READ_WRITE)
                    .setUserAccessLevel(AccessLevel.READ_WRITE)
                    .setValue(new DataValue(new Variant(value)))
                    .buildAndAdd();
        }

        private NodeId addStructure(String name, StructureField... fields) {
            NodeId id = newNodeId(name);
            LocalizedText text = LocalizedText.english(name);
            var type = new UaDataTypeNode(getNodeContext(), id, newQualifiedName(name), text, text, MIN, MIN, false);
            type.setDataTypeDefinition(new StructureDefinition(
                    newNodeId(name + ".binary"), NodeIds.Structure, StructureType.Structure, fields));
            getNodeManager().addNode(type);
            type.addReference(new Reference(id, NodeIds.HasSubtype, NodeIds.Structure.expanded(), false));
            return id;
        }

        private static StructureField field(String name, NodeId type, int valueRank) {
            return new StructureField(name, LocalizedText.NULL_VALUE, type, valueRank, null, MIN, false);
        }

        @Override
        public void onDataItemsCreated(List<DataItem> items) {
            subscriptions.onDataItemsCreated(items);
        }

        @Override
        public void onDataItemsModified(List<DataItem> items) {
            subscriptions.onDataItemsModified(items);
        }

        @Override
        public void onDataItemsDeleted(List<DataItem> items) {
            subscriptions.onDataItemsDeleted(items);
        }

        @Override
        public void onMonitoringModeChanged(List<MonitoredItem> items) {
            subscriptions.onMonitoringModeChanged(items);
        }
    }
}
