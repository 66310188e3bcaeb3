import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.util.Date;
import java.util.List;
import org.eclipse.tahu.host.HostApplication;
import org.eclipse.tahu.host.api.HostApplicationEventHandler;
import org.eclipse.tahu.message.SparkplugBPayloadDecoder;
import org.eclipse.tahu.message.model.DeviceDescriptor;
import org.eclipse.tahu.message.model.MessageType;
import org.eclipse.tahu.message.model.Metric;
import org.eclipse.tahu.message.model.MetricDataType;
import org.eclipse.tahu.message.model.SparkplugBPayload;
import org.eclipse.tahu.message.model.Topic;
import org.eclipse.tahu.model.MqttServerDefinition;
import org.eclipse.tahu.mqtt.MqttClientId;
import org.eclipse.tahu.mqtt.MqttServerName;
import org.eclipse.tahu.mqtt.MqttServerUrl;

/**
 * Runs Eclipse Tahu's host application as the primary host "scada". It writes a line for each event of a device's
 * metric, and answers each device's birth with a command. Arguments: the broker's port, and the file for the events.
 */
public class TahuHost {

    private static final MqttServerName BROKER = new MqttServerName("broker");
    private static HostApplication host;

    public static void main(String[] args) throws Exception {
        PrintStream events = new PrintStream(args[1]);
        Object handler = Proxy.newProxyInstance(
                TahuHost.class.getClassLoader(),
                new Class<?>[] {HostApplicationEventHandler.class},
                (proxy, method, values) -> {
                    if (values != null && values[0] instanceof DeviceDescriptor device) {
                        onEvent(method.getName(), device, values[values.length - 1], events);
                    }
                    return null;
                });
        var url = new MqttServerUrl("tcp://127.0.0.1:" + args[0]);
        host = new HostApplication(
                (HostApplicationEventHandler) handler,
                "scada",
                List.of("spBv1.0/plant/#"),
                List.of(new MqttServerDefinition(BROKER, new MqttClientId("tahu", false), url, null, null, 30, null)),
                null,
                new SparkplugBPayloadDecoder(),
                true);
        host.start(true);
        Thread.currentThread().join();
    }

    private static void onEvent(String name, DeviceDescriptor device, Object detail, PrintStream events)
            throws Exception {
        if (detail instanceof Metric metric) {
            events.printf(
                    "%s %s %s %s %d%n",
                    name.replaceAll("^on|Metric$", "").toLowerCase(),
                    metric.getName(),
                    metric.getValue(),
                    Boolean.TRUE.equals(metric.isHistorical()),
                    metric.getTimestamp().getTime());
        } else if (name.equals("onDeviceBirthComplete")) {
            Metric speed = new Metric.MetricBuilder("speed", MetricDataType.Int16, (short) -6).createMetric();
            host.publishCommand(
                    BROKER,
                    new Topic("spBv1.0", device, MessageType.DCMD),
                    new SparkplugBPayload(new Date(), List.of(speed)));
        }
    }
}
