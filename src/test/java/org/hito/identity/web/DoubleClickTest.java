package org.hito.identity.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;

/** Tests two concurrent requests of one session, each with a flash message for the next page. */
@HitoTest
class DoubleClickTest {

    @Autowired
    FindByIndexNameSessionRepository<? extends Session> sessions;

    @Test
    void concurrentSessionWritesBothSucceedAndTheLaterFlashMessageWins() {
        assertThat(noticeAfterBoth(sessions)).isEqualTo("second");
    }

    private static <S extends Session> String noticeAfterBoth(FindByIndexNameSessionRepository<S> sessions) {
        S session = sessions.createSession();
        sessions.save(session);
        S first = sessions.findById(session.getId());
        S second = sessions.findById(session.getId());
        first.setAttribute("notice", "first");
        second.setAttribute("notice", "second");
        sessions.save(first);
        sessions.save(second);
        return sessions.findById(session.getId()).getAttribute("notice");
    }
}
