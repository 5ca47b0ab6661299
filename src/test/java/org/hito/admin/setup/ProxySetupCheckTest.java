package org.hito.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.Filter;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.apache.catalina.valves.RemoteIpValve;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServer;
import org.springframework.web.filter.RequestContextFilter;

/** Runs the check behind Tomcat's real handling of forwarded headers. */
@ExtendWith(OutputCaptureExtension.class)
class ProxySetupCheckTest {

    private static final String OTHER_PROXY = "192.0.2.1/32";

    @Test
    void anIgnoredHeaderNamesTheProxyOnlyToItsOwnRequestAndIsLoggedOnce(CapturedOutput output) throws Exception {
        assertThat(suggestions(OTHER_PROXY, "https", "http", "HTTPS, https"))
                .containsExactly("127.0.0.1/32", "", "127.0.0.1/32");
        assertThat(output).containsOnlyOnce("add 127.0.0.1/32 to hito.proxies");
    }

    @Test
    void theSuggestedSettingEndsTheWarning(CapturedOutput output) throws Exception {
        assertThat(suggestions(OTHER_PROXY + ", 127.0.0.1/32", "https", "https, http"))
                .containsExactly("", "");
        assertThat(output).doesNotContain("hito.proxies");
    }

    /** Sends one request for each header value, and returns the network that its warning suggests. */
    private static List<String> suggestions(String proxies, String... headers) throws Exception {
        ProxySetupCheck check = new ProxySetupCheck();
        Filter answer = (request, response, chain) -> response.getWriter()
                .write(check.warning().map(it -> it.args().get("network")).orElse(""));
        RemoteIpValve valve = new RemoteIpValve();
        valve.setInternalProxies(proxies);
        TomcatServletWebServerFactory factory = new TomcatServletWebServerFactory(0);
        factory.setAddress(InetAddress.getByName("127.0.0.1"));
        factory.setRegisterDefaultServlet(true);
        factory.addEngineValves(valve);
        WebServer server = factory.getWebServer(context -> List.of(check, new RequestContextFilter(), answer)
                .forEach(it -> context.addFilter(it.toString(), it).addMappingForUrlPatterns(null, true, "/*")));
        server.start();
        try {
            HttpClient client = HttpClient.newHttpClient();
            List<String> suggestions = new ArrayList<>();
            for (String header : headers) {
                HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getPort()))
                        .header("X-Forwarded-Proto", header)
                        .build();
                suggestions.add(client.send(request, HttpResponse.BodyHandlers.ofString())
                        .body());
            }
            return suggestions;
        } finally {
            server.destroy();
        }
    }
}
