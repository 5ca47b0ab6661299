package org.hito.dashboard.report.web;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import org.hito.dashboard.goal.GoalProgress;
import org.hito.dashboard.goal.GoalReport;
import org.hito.dashboard.report.Report;
import org.hito.dashboard.report.ReportLoader;
import org.hito.dashboard.report.ReportPdf;
import org.hito.dashboard.report.ReportPeriod;
import org.hito.dashboard.report.ReportProgress;
import org.hito.dashboard.report.ReportWorkbook;
import org.hito.initiative.list.InitiativeFilterParams;
import org.hito.initiative.list.InitiativeList.Filter;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.download.XlsxSheet;
import org.hito.platform.problem.BadInput;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Serves the report on the filtered initiatives as a PDF or a workbook. */
@Controller
class ReportDownload {

    private static final MediaType XLSX = MediaType.parseMediaType(XlsxSheet.CONTENT_TYPE);

    private final ReportLoader reportLoader;
    private final GoalReport goalReport;
    private final ReportPdf reportPdf;
    private final ReportWorkbook workbook;
    private final ReportProgress progress;
    private final CommunityCalendar calendar;

    ReportDownload(
            ReportLoader reportLoader,
            GoalReport goalReport,
            ReportPdf reportPdf,
            ReportWorkbook workbook,
            ReportProgress progress,
            CommunityCalendar calendar) {
        this.reportLoader = reportLoader;
        this.goalReport = goalReport;
        this.reportPdf = reportPdf;
        this.workbook = workbook;
        this.progress = progress;
        this.calendar = calendar;
    }

    @GetMapping({"/cockpit/report", "/api/portfolio/report"})
    @ExpensiveExport
    @Operation(
            summary = "Download the portfolio report as a PDF or a workbook",
            description =
                    AchievementApi.PERIOD + " The decisions are those of the chosen period, or else of the last month.")
    @ApiResponse(
            responseCode = "200",
            description = "The report in the requested format",
            content = {@Content(mediaType = "application/pdf"), @Content(mediaType = XlsxSheet.CONTENT_TYPE)})
    ResponseEntity<byte[]> report(
            @RequestParam(defaultValue = "pdf") String format,
            @ParameterObject InitiativeFilterParams filterParams,
            @ParameterObject ReportPeriodParams periodParams) {
        if (!format.equals("pdf") && !format.equals("xlsx")) {
            throw new BadInput("problem.bad-choice", "format", "pdf, xlsx");
        }
        ReportPeriod covered = periodParams.toPeriod(calendar.today());
        LocalDate last = covered.to();
        ReportPeriod decided = periodParams.chosen() ? covered : new ReportPeriod("", last.minusMonths(1), last);
        Filter filter = filterParams.toFilter();
        boolean pdf = format.equals("pdf");
        Report content = reportLoader.of(filter, covered, decided);
        List<GoalProgress> goals = content.goals();
        byte[] report = pdf ? reportPdf.print(content, goals) : workbook.write(content, goals);
        progress.end();
        return file("hito-" + last + "." + format, pdf ? MediaType.APPLICATION_PDF : XLSX, report);
    }

    @GetMapping({"/goals/progress.pdf", "/api/goals/progress.pdf"})
    @ExpensiveExport
    @Operation(summary = "Download the progress by regional goal as a PDF")
    ResponseEntity<byte[]> goalsPdf() {
        return file(
                "hito-goals-" + calendar.today() + ".pdf",
                MediaType.APPLICATION_PDF,
                reportPdf.print(goalReport.all()));
    }

    @GetMapping({"/goals/progress.xlsx", "/api/goals/progress.xlsx"})
    @ExpensiveExport
    @Operation(summary = "Download the progress by regional goal as a workbook")
    ResponseEntity<byte[]> goalsWorkbook() {
        return file("hito-goals-" + calendar.today() + ".xlsx", XLSX, workbook.write(goalReport.all()));
    }

    private static ResponseEntity<byte[]> file(String name, MediaType type, byte[] report) {
        return ResponseEntity.ok()
                .contentType(type)
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        ContentDisposition.attachment()
                                .filename(name, StandardCharsets.UTF_8)
                                .build()
                                .toString())
                .body(report);
    }
}
