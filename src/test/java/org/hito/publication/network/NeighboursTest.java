package org.hito.publication.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.hito.audit.AuditLog;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.platform.MovableClock;
import org.hito.platform.outbound.AddressGuard;
import org.hito.platform.outbound.GuardedHttp;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotAllowed;
import org.hito.publication.open.CommunityTotals;
import org.hito.publication.open.PublicCommunity;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/** Tests fetching other communities' data from local servers that the test starts. */
@HitoTest
class NeighboursTest {

    private static final String FIGURES = JsonMapper.shared()
            .writeValueAsString(new PublicCommunity(
                    PublicCommunity.SCHEMA,
                    "Comunidad de Cali",
                    null,
                    new CommunityTotals(2, 40, 60, 5, List.of()),
                    List.of(),
                    List.of()));

    @Autowired
    NeighbourTable table;

    @Autowired
    Neighbours asInstalled;

    @Autowired
    Commands commands;

    @Autowired
    CommunitySchemaValidator schemaValidator;

    @Autowired
    People people;

    @Autowired
    AuditLog auditLog;

    @Autowired
    TransactionTemplate transaction;

    @Autowired
    MovableClock clock;

    @Autowired
    Community community;

    private final AtomicInteger asked = new AtomicInteger();
    private HttpServer server;
    private int status = 200;
    private String body = FIGURES;
    private Neighbours neighbours;
    private UUID admin;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            asked.incrementAndGet();
            byte[] sent = body.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(status, sent.length);
            exchange.getResponseBody().write(sent);
            exchange.close();
        });
        server.start();
        GuardedHttp any = new GuardedHttp(new AddressGuard(true));
        neighbours =
                new Neighbours(table, new CommunityClient(any, schemaValidator), people, auditLog, transaction, clock);
        admin = community.person("admin", "ADMINISTRATOR");
    }

    @AfterEach
    void end() {
        server.stop(0);
        community.run(admin, () -> table.all().forEach(it -> neighbours.remove(it.id())));
    }

    @Test
    void failingNeighbourKeepsItsLastMetricsAndTheirDate() {
        Neighbour named = community.as(admin, () -> neighbours.name(address()));
        assertThat(named.told())
                .isNotNull()
                .satisfies(it -> assertThat(it.totals().firms()).isEqualTo(40));
        neighbours.read();
        assertThat(asked).as("once a day").hasValue(1);

        status = 500;
        clock.advance(Duration.ofDays(2));
        neighbours.read();

        Neighbour silent = table.find(named.id()).orElseThrow();
        assertThat(asked).hasValue(2);
        assertThat(silent.trouble()).endsWith(".status");
        assertThat(silent.told()).isEqualTo(named.told());
        assertThat(silent.toldAt()).isEqualTo(named.toldAt());

        status = 200;
        clock.advance(Duration.ofMinutes(5));
        Neighbour mended = community.as(admin, () -> neighbours.refresh(named.id()));

        assertThat(mended.trouble()).as("nobody waits for tomorrow").isNull();
        assertThat(mended.toldAt()).isAfter(named.toldAt());
    }

    @Test
    void rejectsOversizedMalformedAndRedirectedResponses() {
        body = "\"" + "x".repeat(1_000_001) + "\"";
        assertThat(trouble()).endsWith(".large");
        body = "{\"schema\":\"" + PublicCommunity.SCHEMA + "\"}";
        assertThat(trouble()).endsWith(".shape");
        body = "<html>";
        assertThat(trouble()).endsWith(".shape");
        status = 302;
        int before = asked.get();
        assertThat(trouble()).endsWith(".status");
        assertThat(asked).as("a redirect is not followed").hasValue(before + 1);
    }

    private String trouble() {
        Neighbour named = community.as(admin, () -> neighbours.name(address()));
        community.run(admin, () -> neighbours.remove(named.id()));
        assertThat(named.told()).isNull();
        return String.valueOf(named.trouble());
    }

    @Test
    void privateAddressIsNotFetchedByDefault() {
        Neighbour named = community.as(admin, () -> asInstalled.name(address()));

        assertThat(named.trouble()).endsWith(".private");
        assertThat(asked).hasValue(0);
    }

    @Test
    void onlyAdministratorsAddCommunitiesAndUrlsAreValidatedAndNormalised() {
        UUID director = community.person("director", "DIRECTOR");
        assertThatThrownBy(() -> community.as(
                        director,
                        () -> commands.run(
                                AddCommunity.class, Target.NONE, new AddCommunity.AddCommunityRequest(address()))))
                .isInstanceOf(NotAllowed.class);
        for (String wrong : List.of(
                "", "cluster", "ftp://a.ejemplo.org", "http://u:p@a.ejemplo.org", "http://a.ejemplo.org/?x=1")) {
            assertThatThrownBy(() -> CommunityAddress.dataUrl(wrong)).as(wrong).isInstanceOf(BadInput.class);
        }
        for (String same : List.of(
                "HTTPS://A.ejemplo.org",
                "https://a.ejemplo.org/public/",
                "https://a.ejemplo.org/public/community.json")) {
            assertThat(CommunityAddress.dataUrl(same)).isEqualTo("https://a.ejemplo.org/public/community.json");
        }
    }

    private String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }
}
