package org.hito.organisation.listing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.organisation.merge.OrganisationMerger;
import org.hito.organisation.merge.ParticipantRemoval;
import org.hito.organisation.register.FormerNames;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.problem.PlausibilityWarnings;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.text.NameNormaliser;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.stereotype.Component;

/**
 * Keeps a renamed row the same organisation, if only this initiative's forms know it. A list never renames an organisation
 * that others rely on: its row then names another one. The user confirms whatever concerns commitments or money.
 */
@Component
class ParticipantRenamer {

    private final ParticipantRegister register;
    private final Organisations organisations;
    private final FormerNames formerNames;
    private final OrganisationMerger merger;
    private final ParticipantRemoval removal;
    private final PlausibilityWarnings warnings;

    ParticipantRenamer(
            ParticipantRegister register,
            Organisations organisations,
            FormerNames formerNames,
            OrganisationMerger merger,
            ParticipantRemoval removal,
            PlausibilityWarnings warnings) {
        this.register = register;
        this.organisations = organisations;
        this.formerNames = formerNames;
        this.merger = merger;
        this.removal = removal;
        this.warnings = warnings;
    }

    /**
     * Lets a new row with the former name of a renamed one be another organisation.
     *
     * @param otherSteps their newest answers, in which that name would change its meaning
     */
    void freeReusedNames(ListedAnswers answers, List<FormEntry> otherSteps) {
        for (String name : answers.reusedNames()) {
            answers.organisation(name).ifPresent(organisation -> free(name, organisation, otherSteps));
        }
    }

    private void free(String name, UUID organisation, List<FormEntry> otherSteps) {
        String key = NameNormaliser.withoutLegalForm(name);
        String current = organisations.name(organisation);
        List<String> former = formerNames.like(organisation, name);
        if (former.isEmpty() || NameNormaliser.withoutLegalForm(current).equals(key)) {
            return;
        }
        if (otherSteps.stream()
                .flatMap(it -> it.strings().stream())
                .anyMatch(it -> NameNormaliser.withoutLegalForm(it).equals(key))) {
            throw new StateConflict("problem.former-name-in-use", name, current);
        }
        organisations.lock();
        former.forEach(it -> formerNames.forget(organisation, it));
    }

    /** Returns the shared organisations that keep their name, with the rows that now name another. */
    Map<UUID, RenamedRow> rename(UUID initiative, ListedAnswers answers, String grounds) {
        Map<UUID, RenamedRow> shared = new LinkedHashMap<>();
        for (RenamedRow row : answers.renamedRows()) {
            UUID was = answers.organisation(row.was()).orElse(null);
            if (was == null) {
                continue;
            }
            organisations.lock();
            // An earlier row may just have taken this name.
            UUID now = register.resolve(initiative, row.now()).orElse(null);
            if (formerNames.knownOnlyFrom(initiative, was)) {
                boolean stays = !answers.rowsOf(was).isEmpty() || removal.hasAnyPart(initiative, was);
                if (was.equals(now)) {
                    organisations.rename(was, row.now());
                } else if (now == null && (stays || !row.guessed())) {
                    rename(initiative, was, row);
                } else if (now != null && stays) {
                    merge(was, now, row, grounds);
                }
            } else if (!was.equals(now)) {
                shared.put(was, row);
            }
        }
        return shared;
    }

    private void rename(UUID initiative, UUID organisation, RenamedRow row) {
        if (row.guessed() || removal.hasRecords(initiative, organisation)) {
            warnings.raise("ORGANISATION_RENAMED", row.was(), row.now());
        }
        organisations.rename(organisation, row.now());
    }

    private void merge(UUID merged, UUID survivor, RenamedRow row, String grounds) {
        organisations.requireEditor();
        warnings.raise("ORGANISATIONS_MERGED", row.was(), organisations.name(survivor));
        merger.execute(survivor, merged, Set.of(), null, grounds);
    }

    /** Call it after the new answers have taken effect, which may have ended the organisations' commitments. */
    void askAboutThoseThatStay(UUID initiative, Map<UUID, RenamedRow> notRenamed) {
        notRenamed.forEach((organisation, row) -> {
            if (removal.hasRecords(initiative, organisation)) {
                warnings.raise("ORGANISATION_NOT_RENAMED", row.was(), row.now());
            }
        });
    }
}
