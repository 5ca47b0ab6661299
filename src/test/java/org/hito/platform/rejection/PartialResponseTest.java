package org.hito.platform.rejection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import org.hito.platform.CurrentUser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.MessageSource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.web.servlet.LocaleResolver;
import tools.jackson.databind.json.JsonMapper;

/** Checks that a response that fails after part of it was sent does not look complete. */
@ExtendWith(OutputCaptureExtension.class)
class PartialResponseTest {

    private final ProblemRenderer problemRenderer = new ProblemRenderer(
            mock(MessageSource.class),
            mock(LocaleResolver.class),
            new JsonMapper(),
            mock(RejectionRecorder.class),
            mock(SizeLimitMessages.class),
            new CurrentUser());

    @Test
    void failureAfterTheResponseIsCommittedIsLoggedAndRethrown(CapturedOutput log) {
        MockHttpServletRequest request = new MockHttpServletRequest("GET", "/api/community/export.zip");
        MockHttpServletResponse response = new MockHttpServletResponse();
        response.setCommitted(true);
        IllegalStateException failure = new IllegalStateException("two of a kind");

        assertThatThrownBy(() -> problemRenderer.render(failure, request, response))
                .isSameAs(failure);

        assertThat(log.getAll()).contains("/api/community/export.zip", "two of a kind");
    }
}
