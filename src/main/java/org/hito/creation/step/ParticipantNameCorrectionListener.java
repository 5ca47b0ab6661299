package org.hito.creation.step;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.creation.dossier.NamedOrganisations;
import org.hito.organisation.merge.OrganisationNameCorrector;
import org.hito.platform.NameNormaliser;
import org.hito.platform.PlausibilityWarnings;
import org.hito.workflow.correction.AnswersCorrected;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;

/**
 * Renames or removes organisations in an initiative's list of participants when a user corrects the form in which they were
 * entered. Asks if a new name would merge two organisations.
 */
@Component
class ParticipantNameCorrectionListener {

    private final FormEntries entries;
    private final OrganisationNameCorrector organisationNameCorrector;
    private final PlausibilityWarnings warnings;

    ParticipantNameCorrectionListener(
            FormEntries entries, OrganisationNameCorrector organisationNameCorrector, PlausibilityWarnings warnings) {
        this.entries = entries;
        this.organisationNameCorrector = organisationNameCorrector;
        this.warnings = warnings;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(AnswersCorrected event) {
        UUID initiative = event.before().initiative();
        if (initiative != null) {
            for (OrganisationNameCorrector.Name name : namedWrongly(initiative, event)) {
                organisationNameCorrector
                        .mergeTarget(initiative, name)
                        .ifPresent(now -> warnings.raise("ORGANISATIONS_MERGED", name.was(), now));
                organisationNameCorrector.correct(initiative, name, event.grounds());
            }
        }
    }

    private List<OrganisationNameCorrector.Name> namedWrongly(UUID initiative, AnswersCorrected event) {
        Map<String, String> before = NamedOrganisations.in(event.schema(), event.identifiedBefore());
        Map<String, String> after = NamedOrganisations.in(event.schema(), event.identifiedAfter());
        Set<String> kept = plain(after.values());
        if (kept.containsAll(plain(before.values())) && after.values().containsAll(before.values())) {
            return List.of();
        }
        Set<String> known = plain(before.values());
        List<FormEntry> given = entries.of(initiative);
        List<OrganisationNameCorrector.Name> names = new ArrayList<>();
        before.forEach((place, was) -> {
            String now = after.get(place);
            boolean respelt =
                    now != null && !now.equals(was) && NameNormaliser.of(now).equals(NameNormaliser.of(was));
            if (respelt || !kept.contains(NameNormaliser.of(was))) {
                boolean another = now != null && !respelt && known.contains(NameNormaliser.of(now));
                names.add(new OrganisationNameCorrector.Name(
                        was,
                        another ? null : now,
                        !earlier(given, event.before(), was),
                        elsewhere(given, event.before(), was)));
            }
        });
        return names;
    }

    /** Whether another form named it before this one was first filled in. */
    private static boolean earlier(List<FormEntry> given, FormEntry corrected, String name) {
        return given.stream()
                .takeWhile(it -> !same(it, corrected))
                .anyMatch(it -> names(it.data(), NameNormaliser.of(name)));
    }

    /** Whether the current version of another form names it. */
    private static boolean elsewhere(List<FormEntry> given, FormEntry corrected, String name) {
        Map<String, FormEntry> newest = new LinkedHashMap<>();
        given.stream().filter(it -> !same(it, corrected)).forEach(it -> newest.put(it.businessKey() + it.form(), it));
        return newest.values().stream().anyMatch(it -> names(it.data(), NameNormaliser.of(name)));
    }

    private static boolean same(FormEntry one, FormEntry other) {
        return one.form().equals(other.form()) && one.businessKey().equals(other.businessKey());
    }

    private static boolean names(JsonNode data, String plain) {
        return data.isString()
                ? NameNormaliser.of(data.stringValue()).equals(plain)
                : data.valueStream().anyMatch(it -> names(it, plain));
    }

    private static Set<String> plain(Collection<String> names) {
        return names.stream().map(NameNormaliser::of).collect(Collectors.toSet());
    }
}
