package org.hito.dashboard.report.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import org.hito.dashboard.report.ReportProgress;
import org.hito.initiative.list.InitiativeFilterParams;
import org.hito.initiative.list.InitiativeList;
import org.hito.platform.sql.PageOf;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.ui.ExtendedModelMap;

class ReportPagesTest {

    /** The demonstration has too few initiatives for BelowPathIT to reach the progress page. */
    @Test
    void theProgressPageOfALongReportLeadsBelowThePrefix() {
        InitiativeList initiatives = mock(InitiativeList.class);
        when(initiatives.page(any(), any(), anyInt())).thenReturn(new PageOf<>(List.of(), "more"));
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.setContextPath("/hito");
        request.setQueryString("format=pdf");
        MockHttpServletResponse response = new MockHttpServletResponse();

        new ReportPages(initiatives, mock(ReportProgress.class))
                .make(
                        new InitiativeFilterParams(null, null, null, false, false),
                        request,
                        response,
                        new ExtendedModelMap());

        assertThat(response.getHeader("Refresh")).isEqualTo("0; url=/hito/cockpit/report?format=pdf");
    }
}
