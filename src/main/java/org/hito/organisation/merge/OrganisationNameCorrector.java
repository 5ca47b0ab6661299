package org.hito.organisation.merge;

import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.organisation.register.FormerNames;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantRegister;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Handles the correction of an organisation's name in one of an initiative's forms. An organisation known only from
 * that form is renamed and keeps its commitments and contributions. Otherwise a different organisation was meant, and
 * the wrong one is removed from the initiative unless other records there refer to it.
 */
@Component
public class OrganisationNameCorrector {

    /**
     * A name that was removed from a form.
     *
     * @param now the name that replaces it, or null
     * @param first whether no other form named it earlier
     * @param elsewhere whether another form still names it
     */
    public record Name(String was, @Nullable String now, boolean first, boolean elsewhere) {}

    private final ParticipantRegister register;
    private final Organisations organisations;
    private final FormerNames formerNames;
    private final OrganisationMerger merger;
    private final ParticipantRemoval participantRemoval;
    private final AuditLog auditLog;

    OrganisationNameCorrector(
            ParticipantRegister register,
            Organisations organisations,
            FormerNames formerNames,
            OrganisationMerger merger,
            ParticipantRemoval participantRemoval,
            AuditLog auditLog) {
        this.register = register;
        this.organisations = organisations;
        this.formerNames = formerNames;
        this.merger = merger;
        this.participantRemoval = participantRemoval;
        this.auditLog = auditLog;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void correct(UUID initiative, Name name, String grounds) {
        Optional<UUID> known = register.resolve(initiative, name.was());
        if (known.isEmpty()) {
            return;
        }
        UUID wrong = known.get();
        Optional<UUID> right = name.now() == null ? Optional.empty() : register.resolve(initiative, name.now());
        boolean own = name.first() && formerNames.knownOnlyFrom(initiative, wrong);
        if (own && name.now() != null && right.map(wrong::equals).orElse(true)) {
            organisations.rename(wrong, name.now());
        } else if (right.filter(wrong::equals).isEmpty()) {
            boolean stays = name.elsewhere() || participantRemoval.hasRecords(initiative, wrong);
            if (stays && own && right.isPresent()) {
                organisations.requireEditor();
                merger.execute(right.get(), wrong, Set.of(), null, grounds);
            } else if (!stays) {
                leave(initiative, wrong, grounds);
            }
        }
    }

    /** The registered organisation that would replace the wrongly named one and take over its contributions and services. */
    public Optional<String> mergeTarget(UUID initiative, Name name) {
        Optional<UUID> wrong = register.resolve(initiative, name.was());
        Optional<UUID> right = name.now() == null ? Optional.empty() : register.resolve(initiative, name.now());
        return right.filter(it -> wrong.filter(was -> !was.equals(it)
                                && name.first()
                                && formerNames.knownOnlyFrom(initiative, was)
                                && (name.elsewhere() || participantRemoval.hasRecords(initiative, was)))
                        .isPresent())
                .map(organisations::name);
    }

    private void leave(UUID initiative, UUID organisation, String grounds) {
        String name = organisations.name(organisation);
        if (participantRemoval.remove(initiative, organisation)) {
            auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), OrganisationAuditEvents.LEFT_OUT)
                    .with("organisation", organisation.toString())
                    .with("name", name)
                    .with("grounds", grounds));
        }
    }
}
