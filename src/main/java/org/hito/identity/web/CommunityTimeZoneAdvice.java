package org.hito.identity.web;

import java.time.ZoneId;
import org.hito.platform.community.CommunityProfile;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;

/** Gives the people pages the community's time zone for displaying times. */
@ControllerAdvice(assignableTypes = {PeoplePages.class, MePages.class})
class CommunityTimeZoneAdvice {

    private final CommunityProfile community;

    CommunityTimeZoneAdvice(CommunityProfile community) {
        this.community = community;
    }

    @ModelAttribute("zone")
    ZoneId zone() {
        return community.zone();
    }
}
