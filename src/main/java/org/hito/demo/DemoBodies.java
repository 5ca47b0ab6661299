package org.hito.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.Commands;
import org.hito.command.Target;
import org.hito.council.body.AddBody;
import org.hito.council.body.AddSeat;
import org.hito.council.body.Bodies;
import org.hito.council.body.BodyKind;
import org.hito.council.body.FirmPost;
import org.hito.council.body.GiveSeat;
import org.hito.council.body.GiveSubstitute;
import org.hito.council.body.Position;
import org.hito.council.body.Seat;
import org.hito.council.body.Sector;
import org.hito.council.rule.CouncilRule;
import org.hito.demo.DatedActions.Action;
import org.hito.demo.DemoStory.Council;
import org.hito.demo.DemoStory.SeatStory;
import org.hito.demo.DemoStory.SubstituteStory;
import org.hito.identity.community.CommunitySettingEditor;
import org.hito.organisation.enrolment.RegionSetting;
import org.hito.platform.community.CommunityProfile;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;

/** Creates the demo's councils and committees with their seats. */
@Component
@Profile("demo")
class DemoBodies {

    private static final String ADMIN = "admin";

    private final DemoActionRunner demoActionRunner;
    private final Bodies bodies;
    private final AddBody addBody;
    private final Commands commands;
    private final CommunitySettingEditor settings;

    DemoBodies(
            DemoActionRunner demoActionRunner,
            Bodies bodies,
            AddBody addBody,
            Commands commands,
            CommunitySettingEditor settings) {
        this.demoActionRunner = demoActionRunner;
        this.bodies = bodies;
        this.addBody = addBody;
        this.commands = commands;
        this.settings = settings;
    }

    /** Creates the promoter council and later adds its members' substitutes. */
    Storyline council(Council councilStory) {
        List<Action> all = new ArrayList<>();
        all.add(new Action(ADMIN, councilStory.founded(), () -> {
            setRegion();
            settings.change(Map.of(
                    CommunityProfile.PAYMENT_INSTRUCTIONS,
                    "Transfiera a la cuenta de ahorros 000-123456-00 del Banco Ejemplo, con su NIT como referencia.",
                    CommunityProfile.FIRM_HELPDESK,
                    "604 555 0100 · empresas@demo.example"));
            add(BodyKind.PROMOTER_COUNCIL, councilStory, null);
        }));
        councilStory.seats().forEach(it -> {
            SubstituteStory substitute = it.substitute();
            if (substitute != null) {
                all.add(new Action(ADMIN, substitute.since(), () -> addSubstitute(it.institution(), substitute)));
            }
        });
        return new DatedActions(demoActionRunner, all);
    }

    private void setRegion() {
        try {
            settings.change(Map.of(
                    RegionSetting.NAME,
                    new ClassPathResource("demo/region.txt").getContentAsString(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void found(BodyKind kind, Council councilStory, UUID initiative) {
        demoActionRunner.run(ADMIN, () -> add(kind, councilStory, initiative));
    }

    private void add(BodyKind kind, Council councilStory, @Nullable UUID initiative) {
        CouncilRule rule = councilStory.rule() == null ? CouncilRule.SIMPLE : councilStory.rule();
        UUID body = addBody.addToDemonstration(kind, councilStory.name(), rule.withWaitForAllPresent(true), initiative)
                .id();
        councilStory.seats().forEach(it -> seat(body, it, councilStory.founded()));
    }

    private void seat(UUID body, SeatStory seat, LocalDate since) {
        Position position = Position.valueOf(seat.position());
        commands.run(
                AddSeat.class,
                Target.of(body),
                new AddSeat.NewSeat(position, seat.institution(), Sector.valueOf(seat.sector())));
        List<Seat> seats = bodies.seats(body);
        UUID id = seats.getLast().id();
        FirmPost post = seat.post() == null ? null : FirmPost.valueOf(seat.post());
        commands.run(
                GiveSeat.class,
                Target.of(body).with("seat", id),
                new GiveSeat.Holder(seat.holder(), since, post, null));
    }

    private void addSubstitute(String institution, SubstituteStory substitute) {
        UUID body = council();
        UUID seat = bodies.seats(body).stream()
                .filter(it -> it.institution().equals(institution))
                .findFirst()
                .orElseThrow()
                .id();
        commands.run(
                GiveSubstitute.class,
                Target.of(body).with("seat", seat),
                new GiveSubstitute.Substitute(substitute.person(), substitute.since(), null));
    }

    /** The promoter council of the community. */
    UUID council() {
        return bodies.communityCouncil().orElseThrow();
    }
}
