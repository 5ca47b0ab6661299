package org.hito.organisation.enrolment.web;

import java.util.List;
import org.hito.command.Commands;
import org.hito.initiative.Initiative;
import org.hito.organisation.enrolment.ApplyRegionChanges;
import org.hito.organisation.enrolment.Enrolment;
import org.hito.organisation.enrolment.RegionChanges;
import org.hito.organisation.enrolment.RegionSetting;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds to the participants' page the region's municipalities, and the enrolments that a changed region affects. */
@Component
class ParticipantRegionSection {

    private final Commands commands;
    private final RegionChanges regionChanges;
    private final RegionSetting region;

    ParticipantRegionSection(Commands commands, RegionChanges regionChanges, RegionSetting region) {
        this.commands = commands;
        this.regionChanges = regionChanges;
        this.region = region;
    }

    void addTo(Model model, Initiative initiative, List<Enrolment> proposals) {
        model.addAttribute("municipalities", region.explaining(proposals));
        model.addAttribute(
                "regionChanges",
                commands.permits(ApplyRegionChanges.class, initiative) ? regionChanges.of(initiative.id()) : List.of());
    }
}
