package org.hito.publication.open;

import java.util.Objects;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CommunityProfile;
import org.hito.publication.open.PublicCommunity.Ended;
import org.hito.publication.open.PublicCommunity.Told;
import org.hito.publication.version.PageVersion;
import org.hito.publication.version.Versions;
import org.springframework.stereotype.Component;

/** Assembles this community's current public data. */
@Component
public class OwnCommunity {

    private final Versions versions;
    private final CommunityCalendar calendar;
    private final CommunityProfile community;

    OwnCommunity(Versions versions, CommunityCalendar calendar, CommunityProfile community) {
        this.versions = versions;
        this.calendar = calendar;
        this.community = community;
    }

    public PublicCommunity now() {
        return PublicCommunity.of(
                community.name(),
                versions.published().stream().map(this::told).toList(),
                versions.ended().stream().map(this::ended).toList());
    }

    private Ended ended(PageVersion it) {
        Told told = told(it);
        return new Ended(
                told.id(),
                told.path(),
                calendar.dayOf(Objects.requireNonNull(it.endedAt())),
                told.approvedOn(),
                told.digest(),
                told.page());
    }

    private Told told(PageVersion it) {
        return new Told(
                it.initiative(),
                "/public/initiatives/" + it.initiative(),
                calendar.dayOf(Objects.requireNonNull(it.decidedAt())),
                it.digest(),
                it.page());
    }
}
