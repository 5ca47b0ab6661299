package org.hito.results.base;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Question;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.core.io.Resource;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Holds an uploaded mercantile register extract while the user answers questions about it on the page, so that a large file
 * is sent only once. The REST API refuses it, and names the questions. Each user can have one pending extract, on the
 * instance that received it.
 */
@Component
public class PendingExtracts implements DisposableBean {

    private static final Duration RETENTION = Duration.ofHours(2);

    /** What the page shows of a waiting extract. */
    public record PendingExtract(String id, String fileName, List<Question> questions) {}

    private record Waiting(UploadedExtract upload, Answers answers, Instant since) {

        String id() {
            return upload.id().toString();
        }

        List<Question> questions() {
            return new ExtractInterpreter(upload.file(), answers).questions();
        }
    }

    private final Map<UUID, Waiting> byPerson = new ConcurrentHashMap<>();
    private final LoadExtract load;
    private final BusinessBases bases;
    private final TeamAccess team;
    private final CurrentUser currentUser;
    private final Clock clock;

    PendingExtracts(LoadExtract load, BusinessBases bases, TeamAccess team, CurrentUser currentUser, Clock clock) {
        this.load = load;
        this.bases = bases;
        this.team = team;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** Returns whether the extract was counted. If not, it waits for answers. */
    public boolean start(Initiative initiative, Resource file, ExtractDetails details) {
        Waiting waiting = new Waiting(load.read(initiative, file, details), Answers.NONE, clock.instant());
        put(waiting);
        // A wrong chamber can be corrected while the extract waits. Other errors need another file.
        boolean correctable = !waiting.questions().isEmpty()
                || !bases.scope(initiative).chambers().isEmpty();
        try {
            return resume(initiative, waiting.id(), Map.of());
        } finally {
            if (!correctable) {
                discard(initiative, waiting.id());
            }
        }
    }

    /**
     * Returns whether the extract was counted. It keeps waiting if a question is open or the count is rejected.
     *
     * @param fields the submitted form; fields that are no answers are ignored
     */
    public boolean resume(Initiative initiative, String id, Map<String, String> fields) {
        team.permission(initiative).require();
        Waiting waiting = take(initiative, id).orElseThrow(() -> new BadInput("problem.extract-expired"));
        boolean counted = false;
        try {
            Answers answers = new Answers(fields).only(ExtractInterpreter::isKey);
            Waiting answered = new Waiting(waiting.upload, answers, clock.instant());
            boolean complete = answered.questions().stream().noneMatch(Question::open);
            waiting = answered;
            if (complete) {
                load.count(initiative, waiting.upload, answers);
                counted = true;
            }
            return counted;
        } finally {
            if (counted || byPerson.putIfAbsent(currentUser.person(), waiting) != null) {
                waiting.upload.close();
            }
        }
    }

    public Optional<PendingExtract> find(Initiative initiative) {
        return mine(initiative).map(it -> new PendingExtract(it.id(), it.upload.fileName(), it.questions()));
    }

    public void discard(Initiative initiative, String id) {
        take(initiative, id).ifPresent(it -> it.upload.close());
    }

    private Optional<Waiting> mine(Initiative initiative) {
        return Optional.ofNullable(byPerson.get(currentUser.person()))
                .filter(it -> it.upload.initiative().equals(initiative.id()));
    }

    /** Of two concurrent requests, only one gets the extract. */
    private Optional<Waiting> take(Initiative initiative, String id) {
        return mine(initiative).filter(it -> it.id().equals(id) && byPerson.remove(currentUser.person(), it));
    }

    private void put(Waiting waiting) {
        Waiting replaced = byPerson.put(currentUser.person(), waiting);
        if (replaced != null) {
            replaced.upload.close();
        }
    }

    @Scheduled(initialDelayString = "10m", fixedDelayString = "10m")
    void discardExpired() {
        discardBefore(clock.instant().minus(RETENTION));
    }

    @Override
    public void destroy() {
        discardBefore(Instant.MAX);
    }

    private void discardBefore(Instant limit) {
        byPerson.forEach((person, waiting) -> {
            if (waiting.since.isBefore(limit) && byPerson.remove(person, waiting)) {
                waiting.upload.close();
            }
        });
    }
}
