package org.hito.admin.export.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.hito.admin.export.CommunityDataExport;
import org.hito.command.NotACommand;
import org.hito.platform.download.ExpensiveExport;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;

/** The page on which an administrator prepares and downloads the export of all of the community's data. */
@Controller
class DataExportPages {

    private final CommunityDataExport communityDataExport;

    DataExportPages(CommunityDataExport communityDataExport) {
        this.communityDataExport = communityDataExport;
    }

    @GetMapping("/community/export")
    String offer(Model model) {
        model.addAttribute("kept", communityDataExport.prepared().orElse(null));
        return "admin/export";
    }

    @PostMapping("/community/export")
    @ExpensiveExport
    @NotACommand(value = NotACommand.Reason.READ_ONLY, api = "GET /api/community/export.zip")
    String prepare() {
        communityDataExport.prepare();
        return "redirect:/community/export";
    }

    @GetMapping("/community/export.zip")
    @ExpensiveExport
    void take(HttpServletResponse response) throws IOException {
        Path file = communityDataExport.file();
        DataExportApi.zip(response);
        response.setContentLengthLong(Files.size(file));
        Files.copy(file, response.getOutputStream());
    }
}
