package org.hito.council.item;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.council.rule.Choice;
import org.hito.initiative.Phase;
import org.hito.initiative.lookup.KnownFirms;
import org.jspecify.annotations.Nullable;

/**
 * A matter: a question put to a council or committee for a vote. It is decided in one or more numbered voting rounds,
 * of which only the last may be open.
 *
 * @param subject what all its submissions are about; see {@link MatterType}
 * @param project set for a project at a gate, else null
 * @param submission how often the same matter came before the body, this time included
 * @param text the summary that members read first, about ten lines
 * @param supersedes a decided matter whose decision this one would replace; both stay visible
 * @param parties institutions that benefit; their seats are proposed for recusal
 * @param choice the options to choose among, or null for a yes-or-no matter
 * @param secret whether the ballots are secret
 */
public record Item(
        UUID id,
        UUID body,
        MatterType type,
        UUID subject,
        @Nullable UUID initiative,
        @Nullable Phase phase,
        @Nullable UUID project,
        int submission,
        String title,
        String text,
        List<ItemDocument> papers,
        List<String> parties,
        UUID submitter,
        Instant submittedAt,
        @Nullable UUID supersedes,
        @Nullable Choice choice,
        boolean secret) {

    public ItemKind kind() {
        return type.kind();
    }

    /** @param known the cluster's firms, so that a firm is recognised by any of its names */
    public boolean hasParty(String institution, KnownFirms known) {
        String name = known.key(institution);
        return parties.stream().anyMatch(party -> known.key(party).equals(name));
    }

    /** Returns the names of the options; empty for a yes-or-no matter. */
    public List<String> options() {
        return choice == null
                ? List.of()
                : choice.options().stream().map(Choice.Option::name).toList();
    }

    /** Whether it is a request of the chamber's own. Its text then lists what is asked for, such as the amount. */
    public boolean aboutRequest() {
        return type == MatterType.REQUEST;
    }
}
