package org.hito.journey;

import org.hito.testing.As;
import org.hito.testing.DemoTest;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** The base of tests that run in a new initiative of the demonstration, using only the API contract and the form schemas. */
@DemoTest
abstract class InitiativeJourney {

    @LocalServerPort
    int port;

    @Autowired
    As as;

    ApiClient client;
    Player player;
    String initiative = "";

    @BeforeEach
    void begin() {
        client = new ApiClient(port, as);
        player = new Player(client);
        initiative = player.register(getClass().getSimpleName());
    }
}
