package io.aion.send;

import static io.aion.send.DevicePair.arrivals;

import io.aion.messaging.receiving.Delivery;
import io.aion.testing.OnRabbitMq;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Sets up two devices, and a folder for the files of the sending microservice. */
@OnRabbitMq
@SuppressWarnings("NullAway.Init") // set before each test
abstract class FileTransferFixture {

    final List<Delivery> arrived = arrivals();
    DevicePair devices;
    SensorFiles files;

    @BeforeEach
    void open() throws IOException {
        devices = new DevicePair();
        files = new SensorFiles(devices);
    }

    @AfterEach
    void close() throws IOException {
        devices.close();
    }
}
