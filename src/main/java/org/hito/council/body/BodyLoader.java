package org.hito.council.body;

import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Loads the council or committee that a command changes. */
@Component
class BodyLoader implements SubjectLoader<Body> {

    private final Bodies bodies;
    private final BodyTable table;
    private final CommunityCalendar calendar;

    BodyLoader(Bodies bodies, BodyTable table, CommunityCalendar calendar) {
        this.bodies = bodies;
        this.table = table;
        this.calendar = calendar;
    }

    @Override
    public Body find(Target target) {
        return bodies.get(Ids.of(target.text("id")));
    }

    @Override
    public Body lock(Target target) {
        return table.lock(Ids.of(target.text("id")), calendar.today());
    }

    @Override
    public String title(Body body) {
        return body.name();
    }

    @Override
    public String page(Body body) {
        return "/bodies/" + body.id();
    }
}
