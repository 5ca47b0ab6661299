package org.hito.publication.open;

import java.util.Objects;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.community.CommunityProfile;
import org.hito.publication.open.PublicCommunity.Ended;
import org.hito.publication.open.PublicCommunity.PublicInitiative;
import org.hito.publication.version.PageVersion;
import org.hito.publication.version.PageVersions;
import org.springframework.stereotype.Component;

/** Assembles this community's current public data. */
@Component
public class OwnCommunity {

    private final PageVersions pageVersions;
    private final CommunityCalendar calendar;
    private final CommunityProfile community;

    OwnCommunity(PageVersions pageVersions, CommunityCalendar calendar, CommunityProfile community) {
        this.pageVersions = pageVersions;
        this.calendar = calendar;
        this.community = community;
    }

    public PublicCommunity now() {
        return PublicCommunity.of(
                community.name(),
                pageVersions.published().stream().map(this::publicInitiative).toList(),
                pageVersions.ended().stream().map(this::ended).toList());
    }

    private Ended ended(PageVersion it) {
        PublicInitiative publicInitiative = publicInitiative(it);
        return new Ended(
                publicInitiative.id(),
                publicInitiative.path(),
                calendar.dayOf(Objects.requireNonNull(it.endedAt())),
                publicInitiative.approvedOn(),
                publicInitiative.digest(),
                publicInitiative.page());
    }

    private PublicInitiative publicInitiative(PageVersion it) {
        return new PublicInitiative(
                it.initiative(),
                "/public/initiatives/" + it.initiative(),
                calendar.dayOf(Objects.requireNonNull(it.decidedAt())),
                it.digest(),
                it.page());
    }
}
