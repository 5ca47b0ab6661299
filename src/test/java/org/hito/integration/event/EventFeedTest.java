package org.hito.integration.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import com.jayway.jsonpath.JsonPath;
import io.cloudevents.CloudEvent;
import io.cloudevents.jackson.JsonFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditOutbox;
import org.hito.audit.record.PublishedEvents;
import org.hito.audit.record.RecordTypes;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that a client that polls the event feed gets each event that it may read exactly once, in whatever order
 * transactions commit.
 */
@HitoTest
class EventFeedTest {

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    EventFeed feed;

    @Autowired
    RecordTypes records;

    @Autowired
    AuditLog.EngineHistory log;

    @Autowired
    TransactionTemplate transaction;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    JsonMapper json;

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    @Test
    void anApprovedMilestoneIsAnnouncedToItsReadersWithIdsAndLinksOnly() {
        Stage stage = fixture.registered();
        fixture.completeAllSteps(stage);
        fixture.council(stage, Vote.APPROVE);
        String own = "limit=200&initiative=" + stage.initiative();

        String page = poll(200, stage.director(), own + "&types=hito.milestone.*");

        assertThat(types(page)).containsExactly("hito.milestone.submitted", "hito.milestone.approved");
        CloudEvent event = new JsonFormat().deserialize(json.writeValueAsBytes(JsonPath.read(page, "$.items[1]")));
        assertThat(JsonPath.<Map<String, String>>read(page, "$.items[1].data"))
                .isEqualTo(Map.of(
                        "initiative",
                        stage.initiative().toString(),
                        "milestone",
                        "M1",
                        "url",
                        event.getSource() + "initiatives/" + stage.initiative(),
                        "apiUrl",
                        event.getSource() + "api/initiatives/" + stage.initiative()));
        assertThat(types(poll(200, stage.director(), own)))
                .containsSubsequence("hito.initiative.registered", "hito.task.completed", "hito.vote.closed");
        assertThat(types(poll(200, fixture.chair(stage), own)))
                .contains("hito.vote.closed", "hito.milestone.approved")
                .doesNotContain("hito.task.completed");
        assertThat(types(poll(200, fixture.person("stranger", "DIRECTOR"), own)))
                .isEmpty();
    }

    @Test
    void pagesResumeWithoutGapsAndAlwaysHaveACursor() {
        UUID auditor = fixture.person("auditor", "AUDITOR");
        String start = JsonPath.read(poll(200, auditor, "after=latest"), "$.next");
        fixture.work(fixture.registered());
        List<String> all = JsonPath.read(poll(200, auditor, "after=" + start), "$.items[*].id");

        String cursor = start;
        for (String id : all) {
            String page = poll(200, auditor, "limit=1&after=" + cursor);
            assertThat(JsonPath.<List<String>>read(page, "$.items[*].id")).containsExactly(id);
            cursor = JsonPath.read(page, "$.next");
        }

        assertThat(all).hasSizeGreaterThan(3);
        assertThat(poll(200, auditor, "after=" + cursor)).isEqualTo("{\"items\":[],\"next\":\"" + cursor + "\"}");
        poll(400, auditor, "after=nonsense");
        assertThat(poll(400, auditor, "types=hito.milestone.aproved")).contains("/api/event-types");
    }

    @Test
    void aWriterThatCommitsLateIsNotSkippedAndARollbackPublishesNothing() {
        Stage slow = fixture.registered();
        Stage quick = fixture.registered();
        long start = feed.head();

        List<Event> before = transaction.execute(status -> {
            fixture.work(slow);
            log.write();
            return CompletableFuture.supplyAsync(
                            () -> {
                                fixture.work(quick);
                                return feed.after(start, 50);
                            },
                            threads)
                    .join();
        });
        transaction.executeWithoutResult(status -> {
            fixture.work(quick);
            log.write();
            status.setRollbackOnly();
        });

        assertThat(initiatives(before)).containsOnly(quick.initiative());
        assertThat(initiatives(feed.after(before.get(before.size() - 1).position(), 50)))
                .containsOnly(slow.initiative());
    }

    @Test
    void pollersOnTwoPublishersSeeTheSameEventsWhileOthersWrite(@Autowired AuditOutbox outbox) {
        EventFeed other = new EventFeed(
                new EventPublisher(outbox, records, jdbc, transaction, json), JdbcClient.create(jdbc), json);
        List<Stage> stages = Stream.generate(fixture::registered).limit(3).toList();
        long start = feed.head();

        CompletableFuture<Void> writers = CompletableFuture.allOf(stages.stream()
                .map(stage -> CompletableFuture.runAsync(
                        () -> IntStream.range(0, 3).forEach(it -> fixture.work(stage)), threads))
                .toArray(CompletableFuture<?>[]::new));
        CompletableFuture<List<Event>> there =
                CompletableFuture.supplyAsync(() -> follow(other, start, writers::isDone), threads);
        List<Event> here = follow(feed, start, writers::isDone);

        writers.join();
        assertThat(here).isEqualTo(there.join()).isEqualTo(feed.after(start, 200));
        assertThat(here)
                .filteredOn(it -> it.type().equals("hito.task.completed"))
                .extracting(it -> it.ids().get("task"))
                .hasSize(9)
                .doesNotHaveDuplicates();
    }

    @Test
    void aCursorFromBeforeARestoreMissesNoNewEvent() {
        long backup = feed.head();
        fixture.registered();
        long cursor = feed.head();
        jdbc.update("DELETE FROM integration_event WHERE position > ?", backup);

        fixture.registered();

        assertThat(feed.after(cursor, 50)).isNotEmpty().isEqualTo(feed.after(backup, 50));
    }

    @Test
    void everyTypeHasASourceALabelAndALineInTheManual(@Autowired EventTypes types) throws IOException {
        List<String> manual = Files.readAllLines(Path.of("src/docs/integrating/events.md"));

        assertThat(records.all(PublishedEvents.class))
                .flatExtracting(PublishedEvents::sources)
                .flatExtracting(PublishedEvents.Source::auditEvents)
                .isNotEmpty()
                .isSubsetOf(records.all().stream()
                        .flatMap(it -> it.eventNames().stream())
                        .toList());
        assertThat(types.names()).doesNotHaveDuplicates().isNotEmpty().allSatisfy(type -> {
            String[] words = type.split("\\.", -1);
            assertThat(types.label(type, Locale.ENGLISH)).doesNotContain("event.");
            assertThat(manual)
                    .as(type)
                    .anyMatch(it -> it.matches("\\| [^|]*`" + words[1] + "`.*") && it.contains("`" + words[2] + "`"));
        });
    }

    private static List<Event> follow(EventFeed from, long start, BooleanSupplier finished) {
        List<Event> seen = new ArrayList<>();
        boolean more = true;
        while (more) {
            boolean writing = !finished.getAsBoolean();
            long cursor = seen.isEmpty() ? start : seen.get(seen.size() - 1).position();
            more = seen.addAll(from.after(cursor, 2)) || writing;
        }
        return seen;
    }

    private static List<UUID> initiatives(List<Event> events) {
        return events.stream()
                .map(it -> UUID.fromString(it.ids().get("initiative")))
                .toList();
    }

    private static List<String> types(String page) {
        return JsonPath.read(page, "$.items[*].type");
    }

    private String poll(int status, UUID person, String query) {
        return Answer.of(mvc, status, get("/api/events?" + query).with(as.person(person)));
    }
}
