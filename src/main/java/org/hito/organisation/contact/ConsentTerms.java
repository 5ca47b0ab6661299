package org.hito.organisation.contact;

import java.util.UUID;
import java.util.stream.Stream;
import org.hito.initiative.Initiative;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.community.DataController;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.context.support.DefaultMessageSourceResolvable;

/**
 * A version of the consent text, with the parties that it names. Versions 2 and 4 name the data controller. Versions 3 and 4 name
 * the team of an initiative that the organisation has not joined.
 */
record ConsentTerms(
        int version,
        @Nullable DataController controller,
        @Nullable UUID initiative,
        @Nullable String teamName) {

    /** @param outside the recording initiative, or null if the organisation takes part in it */
    static ConsentTerms current(CommunityProfile community, @Nullable Initiative outside) {
        DataController controller = community.controller().orElse(null);
        int version = controller == null ? 1 : 2;
        return outside == null
                ? new ConsentTerms(version, controller, null, null)
                : new ConsentTerms(version + 2, controller, outside.id(), outside.name());
    }

    MessageSourceResolvable text() {
        Stream<Object> details = controller == null ? Stream.empty() : Stream.of(controller.arguments());
        return new DefaultMessageSourceResolvable(
                new String[] {"actor.consent." + version},
                Stream.concat(details, Stream.ofNullable(teamName)).toArray());
    }
}
