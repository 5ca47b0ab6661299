package org.hito.firms.event;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.firms.event.MeetingPolicy.Firm;
import org.hito.firms.event.MeetingPolicy.OpenNeed;
import org.hito.firms.event.MeetingPolicy.Proposal;
import org.hito.firms.need.Need;
import org.hito.firms.need.NeedStatus;
import org.hito.firms.need.Needs;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.ParticipantRegister;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Proposes meetings for a firm event from the data on its guests, each with a reason as text. */
@Component
class ProposedMeetings {

    /** The longest part of a need's text that fits into the form's field. */
    private static final int LONGEST = 140;

    private final GuestTable guests;
    private final ParticipantRegister register;
    private final Needs needs;
    private final ClusterMapLinks map;
    private final MessageSource messages;

    ProposedMeetings(
            GuestTable guests, ParticipantRegister register, Needs needs, ClusterMapLinks map, MessageSource messages) {
        this.guests = guests;
        this.register = register;
        this.needs = needs;
        this.map = map;
        this.messages = messages;
    }

    /** Considers only the firms that have not declined. */
    List<PlanMeetingsForm.Row> of(FirmEvent firmEvent) {
        List<Need.Firm> coming = guests.of(firmEvent.id()).stream()
                .filter(it -> it.answer() != GuestAnswer.NO)
                .map(Guest::firm)
                .toList();
        Map<UUID, ChainLink> links = new HashMap<>();
        register.of(firmEvent.initiative()).forEach(it -> {
            if (it.actor().chainLink() != null) {
                links.put(it.organisation(), it.actor().chainLink());
            }
        });
        Map<UUID, List<OpenNeed>> open = needs.of(firmEvent.initiative()).stream()
                .filter(it -> it.standing() == NeedStatus.OPEN && it.firm() != null)
                .collect(Collectors.groupingBy(
                        it -> Objects.requireNonNull(it.firm()).id(),
                        Collectors.mapping(it -> new OpenNeed(it.what(), it.area()), Collectors.toList())));
        List<Firm> firms = coming.stream()
                .map(it -> new Firm(it.id(), links.get(it.id()), open.getOrDefault(it.id(), List.of())))
                .toList();
        Map<UUID, String> names = coming.stream().collect(Collectors.toMap(Need.Firm::id, Need.Firm::name));
        return MeetingPolicy.propose(firms, map.among(firmEvent.initiative(), coming)).stream()
                .map(it -> new PlanMeetingsForm.Row(
                        it.one().id().toString(), it.other().id().toString(), why(it, names)))
                .toList();
    }

    private String why(Proposal it, Map<UUID, String> names) {
        String what = Objects.requireNonNullElse(it.what(), "");
        return text(
                "encounter.why." + it.reason(),
                Objects.requireNonNull(names.get(it.one().id())),
                Objects.requireNonNull(names.get(it.other().id())),
                it.one().link() == null ? "" : text("ChainLink." + it.one().link()),
                it.other().link() == null ? "" : text("ChainLink." + it.other().link()),
                what.length() <= LONGEST ? what : what.substring(0, LONGEST - 1).strip() + "…");
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
