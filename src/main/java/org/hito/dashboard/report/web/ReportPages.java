package org.hito.dashboard.report.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.hito.dashboard.report.ReportProgress;
import org.hito.initiative.list.InitiativeFilterParams;
import org.hito.initiative.list.InitiativeList;
import org.hito.initiative.list.InitiativeList.Filter;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;

/** Redirects straight to the download of a short report. For a long one, shows a progress page first. */
@Controller
class ReportPages {

    /** A report on up to this many initiatives is fast enough to need no progress page. */
    private static final int FEW = 30;

    private final InitiativeList initiatives;
    private final ReportProgress progress;

    ReportPages(InitiativeList initiatives, ReportProgress progress) {
        this.initiatives = initiatives;
        this.progress = progress;
    }

    /** Accepts the parameters of {@link ReportDownload} and passes them on unchanged. */
    @GetMapping("/cockpit/report/making")
    String make(
            InitiativeFilterParams filterParams,
            HttpServletRequest request,
            HttpServletResponse response,
            Model model) {
        String query = request.getQueryString() == null ? "" : "?" + request.getQueryString();
        String report = request.getContextPath() + "/cockpit/report" + query;
        Filter filter = filterParams.toFilter();
        if (initiatives.page(filter, null, FEW).next() == null) {
            response.setHeader("Location", report);
            response.setStatus(HttpServletResponse.SC_SEE_OTHER);
            return "dashboard/report/making";
        }
        progress.begin();
        // the browser stays on this page during and after the download
        response.setHeader("Refresh", "0; url=" + report);
        return progress(model);
    }

    @GetMapping("/cockpit/report/progress")
    String progress(Model model) {
        model.addAttribute("percent", progress.percent());
        return "dashboard/report/making";
    }
}
