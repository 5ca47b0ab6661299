package org.hito.demo;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.hito.platform.MovableClock;
import org.hito.platform.lock.HeavyReads;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Profile;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Creates the demo data at the first startup, while the job executor is still stopped and requests are blocked. */
@Component
@Profile("demo")
@Order(Ordered.LOWEST_PRECEDENCE - 100)
class DemoSeeding implements ApplicationRunner {

    private final DemoTexts texts;
    private final DemoScheduler demoScheduler;
    private final DemoStateTable demoStateTable;
    private final DemoProgress progress;
    private final DemoBodies bodies;
    private final DemoLifecycle demoLifecycle;
    private final DemoResults results;
    private final DemoSession session;
    private final DemoAdvisorySession demoAdvisorySession;
    private final DemoOperations demoOperations;
    private final DemoGroups groups;
    private final DemoProjects projects;
    private final DemoPublication publication;
    private final Map<String, DemoFeature> features;
    private final DemoActionRunner runner;
    private final MovableClock clock;
    private final ZoneId zone;
    private final HeavyReads heavyReads;

    DemoSeeding(
            DemoTexts texts,
            DemoScheduler demoScheduler,
            DemoStateTable demoStateTable,
            DemoProgress progress,
            DemoBodies bodies,
            DemoLifecycle demoLifecycle,
            DemoResults results,
            DemoSession session,
            DemoAdvisorySession demoAdvisorySession,
            DemoOperations demoOperations,
            DemoGroups groups,
            DemoProjects projects,
            DemoPublication publication,
            Map<String, DemoFeature> features,
            DemoActionRunner runner,
            MovableClock clock,
            @Value("${hito.zone}") ZoneId zone,
            HeavyReads heavyReads) {
        this.texts = texts;
        this.demoScheduler = demoScheduler;
        this.demoStateTable = demoStateTable;
        this.progress = progress;
        this.bodies = bodies;
        this.demoLifecycle = demoLifecycle;
        this.results = results;
        this.session = session;
        this.demoAdvisorySession = demoAdvisorySession;
        this.demoOperations = demoOperations;
        this.groups = groups;
        this.projects = projects;
        this.publication = publication;
        this.features = new TreeMap<>(features);
        this.runner = runner;
        this.clock = clock;
        this.zone = zone;
        this.heavyReads = heavyReads;
    }

    @Override
    public void run(ApplicationArguments arguments) {
        if (!demoStateTable.isComplete()) {
            Instant now = clock.instant();
            LocalDate today = LocalDate.ofInstant(now, zone);
            try {
                // A step that is refused on purpose logs that on a second connection.
                heavyReads.run(() -> demoScheduler.play(storylines(texts.story(today), today), now));
            } finally {
                clock.release();
            }
            demoStateTable.close();
        }
        progress.complete();
    }

    /**
     * Returns all storylines. Steps due at the same moment run in this order. The text before the colon in a key names the
     * part that earlier versions created.
     */
    private Map<String, Storyline> storylines(DemoStory demoStory, LocalDate today) {
        Map<String, Storyline> ways = new LinkedHashMap<>();
        ways.put("council:", bodies.council(demoStory.body()));
        demoStory.initiatives().forEach(it -> {
            ways.put(it.key() + ":", demoLifecycle.until(today, it));
            if (it.after() != null) {
                ways.put("session:" + it.key(), demoLifecycle.after(it, it.after()));
            }
        });
        ways.put("energia:results", results.of(demoStory.results()));
        ways.put("session:", session.of(demoStory));
        ways.put("stock:", demoOperations.of(demoStory.stock()));
        ways.put("projects:groups", groups.of(demoStory.groups()));
        demoStory
                .projects()
                .forEach(it -> ways.put("projects:" + it.proposal().path("name").asString(), projects.of(it)));
        ways.put("projects:publication", publication.of(demoStory.telling()));
        ways.put("session:advice", demoAdvisorySession.of(demoStory.advice()));
        features.forEach(
                (name, feature) -> ways.put("projects:" + name, new DatedActions(runner, feature.acts(today))));
        return ways;
    }
}
