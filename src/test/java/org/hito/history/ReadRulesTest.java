package org.hito.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.audit.HistoryEntry;
import org.hito.audit.record.Aspect;
import org.hito.audit.record.RecordTypes;
import org.hito.council.round.RestrictedDocuments;
import org.hito.history.HistoryRedactor.Visibility;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.platform.ActingUser;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * Checks that every type of audit event has a rule for who may read it, and that the rules hide confidential data such
 * as ballots.
 */
@HitoTest
class ReadRulesTest {

    private static final String SECRET = "marked text";
    private static final String OPEN_ROUND = UUID.randomUUID().toString();
    private static final UUID RECUSED_ITEM = UUID.randomUUID();

    @Autowired
    RecordTypes types;

    @Autowired
    HistoryRedactor history;

    @Test
    void everyEventHasARule() throws IOException {
        List<String> declared =
                types.all(Aspect.Event.class).stream().map(Aspect.Event::name).toList();

        assertThat(found("src/main/resources/i18n", "(?m)^trail\\.([a-z-]+\\.[a-z-]+) *="))
                .hasSizeGreaterThan(300)
                .filteredOn(event -> !declared.contains(event))
                .as("declare these events with their record type")
                .containsOnly("project.unseen");
    }

    @Test
    void everyDeclaredEventHasASentence() throws IOException {
        assertThat(types.all(Aspect.Event.class))
                .isNotEmpty()
                .extracting(Aspect.Event::name)
                .isSubsetOf(found("src/main/resources/i18n", "(?m)^trail\\.([a-z-]+\\.[a-z-]+) *="));
    }

    @Test
    void everyProcessHasARule() throws IOException {
        List<String> declared = types.all(Aspect.Process.class).stream()
                .map(Aspect.Process::key)
                .toList();

        assertThat(found("bpmn", "<bpmn:process id=\"([^\"]+)\""))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(declared);
    }

    @ParameterizedTest
    @CsvSource({
        "business.need-recorded, , true, false",
        "business.deal-recorded, , true, false",
        "actor.charge-written-off, , true, false",
        "business.network-met, , true, true",
        "task.submitted, firm-call, true, false",
        "task.corrected, encounter, true, false",
        "task.submitted, phase-strategy, true, true",
        "task.submitted, process-without-a-rule, true, false",
        "module.event-without-a-rule, , false, false"
    })
    void contentIsShownByTheRuleOfItsEvent(String event, String process, boolean team, boolean council) {
        HistoryEntry entry = entry(event, Map.of("data", SECRET, "process", String.valueOf(process)));

        assertThat(shows(Sight.AUDIT, entry)).isTrue();
        assertThat(shows(Sight.TEAM, entry)).isEqualTo(team);
        assertThat(shows(Sight.BODY, entry)).isEqualTo(council);
        assertThat(history.outsideTheTeam(entry).toString().contains(SECRET)).isEqualTo(council);
        assertThat(glance(Sight.BODY).cut(entry))
                .usingRecursiveComparison()
                .ignoringFields("data")
                .isEqualTo(entry);
    }

    @Test
    void aChoiceInAnOpenElectionIsHiddenLikeAnyBallot() {
        assertThat(shows(Sight.BODY, entry("council.choice-cast", Map.of("round", OPEN_ROUND, "chosen", SECRET))))
                .isFalse();
        assertThat(shows(Sight.BODY, entry("council.choice-cast", Map.of("round", "closed", "chosen", SECRET))))
                .isTrue();
    }

    @Test
    void aRecusedMemberReadsNoQuestionsOnThatItem() {
        assertThat(shows(Sight.BODY, entry("council.question-asked", Map.of("item", RECUSED_ITEM, "text", SECRET))))
                .isFalse();
        assertThat(shows(
                        Sight.BODY, entry("council.question-asked", Map.of("item", UUID.randomUUID(), "text", SECRET))))
                .isTrue();
    }

    private boolean shows(Sight sight, HistoryEntry entry) {
        return glance(sight).cut(entry).toString().contains(SECRET);
    }

    @Test
    void aRecallThatNamesNoMatterHidesItsReasonsFromTheCouncil() {
        HistoryEntry recall =
                entry("results.baseline-change-recalled", Map.of("indicator", "Empleo", "grounds", "Cifra errada"));

        assertThat(glance(Sight.BODY).cut(recall).data()).containsOnlyKeys("indicator");
        assertThat(glance(Sight.TEAM).cut(recall)).isEqualTo(recall);
    }

    /** A reader for whom everything has been submitted, so that nothing is hidden as a draft. */
    private Visibility glance(Sight sight) {
        return new Visibility(
                sight,
                UUID.randomUUID(),
                Long.MAX_VALUE,
                RestrictedDocuments.NONE,
                Set.of(OPEN_ROUND),
                Set.of(),
                RECUSED_ITEM::equals,
                Set::of,
                Set::of,
                seq -> false,
                types::readRule);
    }

    private static HistoryEntry entry(String event, Map<String, Object> data) {
        return new HistoryEntry(
                "initiative:1",
                7,
                Instant.EPOCH,
                ActingUser.Kind.values()[0],
                UUID.randomUUID(),
                event,
                null,
                Map.of(),
                data,
                "00");
    }

    private static List<String> found(String folder, String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of(folder))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                pattern.matcher(Files.readString(file)).results().forEach(it -> found.add(it.group(1)));
            }
        }
        return found;
    }
}
