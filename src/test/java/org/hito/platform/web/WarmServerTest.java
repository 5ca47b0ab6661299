package org.hito.platform.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.hito.testing.DemoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;

@DemoTest
class WarmServerTest {

    @Autowired
    ApplicationContext context;

    @Test
    void tomcatUsesTheLifoRequestExecutor() {
        TomcatWebServer server = (TomcatWebServer) ((WebServerApplicationContext) context).getWebServer();

        assertThat(server.getTomcat().getConnector().getProtocolHandler().getExecutor())
                .isInstanceOf(LifoRequestExecutor.class);
    }
}
