package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReversedListeners;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.test.util.ReflectionTestUtils;

/** Repeats the life cycles with equally ranked event listeners reversed, so that no result depends on a listener's class name. */
@AtDepth(Depth.CI)
class ReversedListenersTest extends ApiJourneyTest {

    @Autowired
    ApplicationContext context;

    private List<String> usualOrder;

    @BeforeEach
    void reverse() {
        usualOrder = listenersOfAClosure();
        ReversedListeners.toggle(context);
    }

    @AfterEach
    void restore() {
        ReversedListeners.toggle(context);
        assertThat(listenersOfAClosure()).isEqualTo(usualOrder);
    }

    @Test
    void orderedListenersStayFirstAndTheRestAreReversed() {
        List<String> expected = new ArrayList<>(usualOrder);
        Collections.reverse(expected.subList(2, expected.size()));

        assertThat(listenersOfAClosure())
                .startsWith("ConcludeFirmEvent", "ObsoleteAgendaItemRemover")
                .isEqualTo(expected)
                .isNotEqualTo(usualOrder);
    }

    /** Reads the list that Spring iterates when it publishes the event. */
    private List<String> listenersOfAClosure() {
        var event = new PayloadApplicationEvent<>(context, new InitiativeClosed(UUID.randomUUID()));
        Collection<ApplicationListener<?>> listeners = ReflectionTestUtils.invokeMethod(
                context.getBean(ApplicationEventMulticaster.class),
                "getApplicationListeners",
                event,
                event.getResolvableType());
        return listeners.stream()
                .filter(ApplicationListenerMethodAdapter.class::isInstance)
                .map(it -> ((ApplicationListenerMethodAdapter) it)
                        .getTargetMethod()
                        .getDeclaringClass()
                        .getSimpleName())
                .toList();
    }
}
