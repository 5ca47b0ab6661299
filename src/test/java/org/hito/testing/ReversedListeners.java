package org.hito.testing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.ApplicationListenerMethodAdapter;

/** Reverses the equally ranked event listeners of a running application. Spring calls them in the order of their registration. */
public final class ReversedListeners {

    private ReversedListeners() {}

    /** A second call restores the usual order. Always make it, because the context is shared. */
    public static void toggle(ApplicationContext context) {
        ApplicationEventMulticaster multicaster = context.getBean(ApplicationEventMulticaster.class);
        List<ApplicationListener<?>> removed = new ArrayList<>();
        multicaster.removeApplicationListeners(it -> it instanceof ApplicationListenerMethodAdapter && removed.add(it));
        Collections.reverse(removed);
        removed.forEach(multicaster::addApplicationListener);
    }
}
