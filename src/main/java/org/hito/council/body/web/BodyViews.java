package org.hito.council.body.web;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.ApiView;
import org.hito.council.body.AdviserFirms;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.body.BodyKind;
import org.hito.council.body.RuleReachability;
import org.hito.council.body.RuleVersion;
import org.hito.council.body.RuleVersions;
import org.hito.council.body.Seat;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.RuleMessage;
import org.hito.council.rule.RulePack;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Builds the views of councils and committees in the user's language. Any signed-in user may see their members and
 * rules.
 */
@Component
public class BodyViews implements ApiView<Body, BodyView> {

    private final Bodies bodies;
    private final RuleVersions versions;
    private final AdviserFirms adviserFirms;
    private final People people;
    private final MessageSource texts;
    private final CommunityCalendar calendar;

    BodyViews(
            Bodies bodies,
            RuleVersions versions,
            AdviserFirms adviserFirms,
            People people,
            MessageSource texts,
            CommunityCalendar calendar) {
        this.bodies = bodies;
        this.versions = versions;
        this.adviserFirms = adviserFirms;
        this.people = people;
        this.texts = texts;
        this.calendar = calendar;
    }

    public BodyView of(Body body) {
        List<Seat> seats = bodies.seats(body.id());
        Map<UUID, PersonView> known = people.all(seats.stream()
                .flatMap(seat -> Stream.of(
                        seat.holder(),
                        seat.substitute() == null ? null : seat.substitute().person()))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet()));
        AdviserFirms.SeatWarnings seatWarnings = adviserFirms.warnings(body, seats);
        Map<UUID, LocalDate> chairs = bodies.chairsElect(body.id());
        return new BodyView(
                body.id(),
                body.kind(),
                body.name(),
                seats.stream()
                        .map(seat -> seat(seat, known, seatWarnings, chairs.get(seat.id())))
                        .toList(),
                asText(body.rule()),
                sentences(body.rule()),
                translate(RuleReachability.unreachable(body, seats)),
                body.rule(),
                body.ruleVersion(),
                body.initiative(),
                body.demo(),
                body.retiredOn(),
                bodies.communityCouncil().filter(body.id()::equals).isPresent());
    }

    @Override
    public BodyView view(Body body) {
        return of(body);
    }

    /** The firms without a seat in an advisory council; null for other bodies. */
    @Nullable
    public List<String> freeFirms(Body body) {
        return body.kind() != BodyKind.ADVISORY_COUNCIL || body.initiative() == null
                ? null
                : adviserFirms.firmsWithoutSeat(body, bodies.seats(body.id()));
    }

    /** Newest first. */
    public List<BodyView.RuleView> rules(UUID body) {
        int inForce = bodies.get(body).ruleVersion();
        List<RuleVersion> all = versions.of(body);
        Map<UUID, PersonView> makers = people.all(
                all.stream().map(RuleVersion::madeBy).filter(Objects::nonNull).collect(Collectors.toSet()));
        return all.stream()
                .map(version -> {
                    PersonView maker = version.madeBy() == null ? null : makers.get(version.madeBy());
                    return new BodyView.RuleView(
                            version.version(),
                            version.from(),
                            state(version, inForce, all),
                            asText(version.rule()),
                            version.rule(),
                            maker == null ? null : maker.username(),
                            calendar.at(version.madeAt()));
                })
                .toList();
    }

    private String state(RuleVersion version, int inForce, List<RuleVersion> all) {
        if (version.version() == inForce) {
            return "IN_FORCE";
        }
        boolean overridden = all.stream().anyMatch(later -> overrides(later, version));
        return overridden ? "OVERRIDDEN" : version.from().isAfter(calendar.today()) ? "PLANNED" : "PAST";
    }

    /**
     * Whether the later version was created before the other's date and took effect no later, so that the other never
     * applied.
     */
    private boolean overrides(RuleVersion later, RuleVersion version) {
        return later.version() > version.version()
                && !later.from().isAfter(version.from())
                && calendar.dayOf(later.madeAt()).isBefore(version.from());
    }

    public List<BodyView.PackView> packs() {
        return Arrays.stream(RulePack.values())
                .map(pack -> new BodyView.PackView(pack.id(), asText(pack.rule()), sentences(pack.rule()), pack.rule()))
                .toList();
    }

    private String asText(CouncilRule rule) {
        return String.join(" ", sentences(rule));
    }

    private List<String> sentences(CouncilRule rule) {
        return translate(rule.inWords());
    }

    private List<String> translate(List<RuleMessage> reasons) {
        return reasons.stream()
                .map(ruleMessage -> ruleMessage.in(texts, LocaleContextHolder.getLocale()))
                .toList();
    }

    private static BodyView.SeatView seat(
            Seat seat,
            Map<UUID, PersonView> known,
            AdviserFirms.SeatWarnings seatWarnings,
            @Nullable LocalDate chairFrom) {
        PersonView holder = seat.holder() == null ? null : known.get(seat.holder());
        return new BodyView.SeatView(
                seat.id(),
                seat.position(),
                seat.institution(),
                seat.sector(),
                holder == null ? null : holder.username(),
                holder == null ? null : holder.displayName(),
                seat.since(),
                seat.termEnds(),
                substitute(seat, known),
                seat.post(),
                chairFrom,
                seatWarnings.strangers().contains(seat.id()),
                seatWarnings.twice().contains(seat.id()),
                holder != null && !holder.enabled());
    }

    private static BodyView.@Nullable SubstituteView substitute(Seat seat, Map<UUID, PersonView> known) {
        Seat.Substitute substitute = seat.substitute();
        PersonView person = substitute == null ? null : known.get(substitute.person());
        return substitute == null || person == null
                ? null
                : new BodyView.SubstituteView(
                        person.username(),
                        person.displayName(),
                        substitute.since(),
                        substitute.until(),
                        !person.enabled());
    }
}
