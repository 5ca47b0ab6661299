package org.hito.journey;

import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/**
 * The base class of end-to-end tests that register a new initiative on top of the demo data. They use only the REST API
 * and the form schemas.
 */
@DemoTest
abstract class InitiativeJourney {

    @LocalServerPort
    int port;

    @Autowired
    As as;

    ApiClient client;
    DemoUserDriver player;
    String initiative = "";

    @BeforeEach
    void begin() {
        client = new ApiClient(port, as);
        player = new DemoUserDriver(client);
        initiative = player.register(getClass().getSimpleName());
    }
}
