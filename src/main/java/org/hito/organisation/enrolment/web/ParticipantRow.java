package org.hito.organisation.enrolment.web;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.organisation.enrolment.EnrolmentStatus;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.ClusterParticipant;
import org.hito.organisation.register.RegisteredParticipant;
import org.jspecify.annotations.Nullable;

/**
 * An organisation in the list of an initiative's participants.
 *
 * @param registered null for a firm that was only proposed
 * @param enrolments the current one first. Only firms have any
 */
record ParticipantRow(
        UUID organisation,
        String name,
        ParticipantStatus status,
        @Nullable RegisteredParticipant registered,
        List<EnrolmentView> enrolments) {

    private static final Comparator<ParticipantRow> ORDER = Comparator.comparing(ParticipantRow::status)
            .thenComparing(it -> it.kind() != ActorKind.FIRM)
            .thenComparing(it -> ClusterParticipant.normalised(it.name()));

    /** @param enrolments newest first */
    static List<ParticipantRow> merge(List<RegisteredParticipant> register, List<EnrolmentView> enrolments) {
        Map<UUID, List<EnrolmentView>> byFirm = enrolments.stream()
                .sorted(Comparator.comparing(it -> !it.living()))
                .collect(Collectors.groupingBy(it -> it.firm().id()));
        List<ParticipantRow> rows = new ArrayList<>();
        for (RegisteredParticipant it : register) {
            List<EnrolmentView> own = byFirm.getOrDefault(it.organisation(), List.of());
            ParticipantStatus status = own.isEmpty() || it.takesPart()
                    ? ParticipantStatus.of(it.standing())
                    : ParticipantStatus.of(own.get(0).standing());
            rows.add(new ParticipantRow(it.organisation(), it.actor().name(), status, it, own));
        }
        register.forEach(it -> byFirm.remove(it.organisation()));
        byFirm.values().forEach(own -> rows.add(proposed(null, own)));
        rows.sort(ORDER);
        return rows;
    }

    private static ParticipantRow proposed(@Nullable RegisteredParticipant registered, List<EnrolmentView> enrolments) {
        EnrolmentView current = enrolments.get(0);
        return new ParticipantRow(
                current.firm().id(),
                current.firm().name(),
                ParticipantStatus.of(current.standing()),
                registered,
                enrolments);
    }

    /** One row for each time that the firm was proposed. */
    Stream<ParticipantRow> byEnrolment() {
        return enrolments.stream().map(it -> proposed(registered, List.of(it)));
    }

    public @Nullable EnrolmentView enrolment() {
        return enrolments.isEmpty() ? null : enrolments.get(0);
    }

    public List<EnrolmentView> earlier() {
        return enrolments.stream().skip(1).toList();
    }

    public boolean anchor() {
        return registered != null && registered.actor().anchor();
    }

    /** The enrolment ended only because the initiative did. */
    public boolean stayedToTheEnd() {
        EnrolmentView current = enrolment();
        return current != null && current.standing() == EnrolmentStatus.LEFT && current.decidedBy() == null;
    }

    public boolean lacksRequirements() {
        return status == ParticipantStatus.INCOMPLETE || status == ParticipantStatus.NOT_ELIGIBLE;
    }

    /** The codes of the eligibility rules that the organisation does not meet. */
    public List<String> reasons() {
        EnrolmentView current = enrolment();
        if (current != null) {
            return current.reasons().stream()
                    .map(EnrolmentView.ReasonView::code)
                    .toList();
        }
        return registered == null ? List.of() : registered.reasons();
    }

    @Nullable
    ActorKind kind() {
        ActorKind kind = registered == null ? null : registered.actor().kind();
        return kind == null && !enrolments.isEmpty() ? ActorKind.FIRM : kind;
    }

    @Nullable
    ChainLink chainLink() {
        ChainLink link = registered == null ? null : registered.actor().chainLink();
        return link == null ? proposedLink() : link;
    }

    @Nullable
    ChainLink proposedLink() {
        return enrolments.isEmpty() ? null : enrolments.get(0).chainLink();
    }

    @Nullable
    Instant proposedAt() {
        return enrolments.isEmpty() ? null : enrolments.get(0).requestedAt().toInstant();
    }
}
