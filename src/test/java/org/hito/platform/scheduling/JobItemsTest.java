package org.hito.platform.scheduling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.hito.testing.OtherInstanceLock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.Environment;
import org.springframework.test.web.servlet.MockMvc;

/** One item of a scheduled job stops no other. */
@HitoTest
class JobItemsTest {

    private static final String JOB = "commitments";

    private final List<UUID> initiatives =
            Stream.generate(UUID::randomUUID).limit(3).toList();
    private final List<UUID> done = new CopyOnWriteArrayList<>();

    @Autowired
    JobItems items;

    @Test
    void aFailingItemIsShownToTheAdministratorUntilItSucceeds(
            @Autowired Community community, @Autowired MockMvc mvc, @Autowired As as) {
        UUID administrator = community.person("operator", "ADMINISTRATOR");
        Api api = new Api(mvc, as);
        UUID bad = initiatives.get(1);

        items.forEach(JOB, initiatives, JobItem::ofInitiative, it -> {
            if (it.equals(bad)) {
                throw new IllegalArgumentException("Texto confidencial");
            }
            done.add(it);
        });

        assertThat(done).containsExactly(initiatives.get(0), initiatives.get(2));
        assertThat(api.page(administrator, "/incidents"))
                .contains("Comprobar los compromisos vencidos", bad.toString(), "IllegalArgumentException")
                .doesNotContain("Texto confidencial");

        items.forEach(JOB, initiatives, JobItem::ofInitiative, done::add);
        assertThat(api.page(administrator, "/incidents")).doesNotContain(bad.toString());
    }

    @Test
    void anItemWhoseInitiativeIsInUseComesLast(@Autowired Environment settings) throws SQLException {
        CompletableFuture<Void> run;
        try (var unused = OtherInstanceLock.ofInitiative(settings, initiatives.get(0))) {
            run = CompletableFuture.runAsync(() -> items.forEach(JOB, initiatives, JobItem::ofInitiative, done::add));
            await().until(() -> done.size() == 2);
        }

        assertThat(run).succeedsWithin(Duration.ofMinutes(1));
        assertThat(done).containsExactly(initiatives.get(1), initiatives.get(2), initiatives.get(0));
        assertThat(items.failures()).isEmpty();
    }
}
