package org.hito.spreadsheet.upload;

import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.hito.platform.problem.ProblemException;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/**
 * Handles the submitted upload form of a spreadsheet import (the template fragment
 * {@code spreadsheet/parts :: upload}). The controllers of the importers delegate to it.
 */
@Component
public class UploadForm {

    private final Imports imports;

    UploadForm(Imports imports) {
        this.imports = imports;
    }

    /**
     * Redirects to the next step, or shows the upload page again with the reason for the rejection.
     *
     * @param uploadPage checks the permission, fills the model and returns the name of the view
     */
    public String submit(
            Importer importer,
            @Nullable UUID scope,
            Supplier<List<UploadedFile>> files,
            Model model,
            HttpServletResponse response,
            Supplier<String> uploadPage) {
        try {
            return "redirect:" + imports.start(importer, scope, files.get());
        } catch (ProblemException rejection) {
            String view = uploadPage.get();
            response.setStatus(rejection.status().value());
            model.addAttribute("rejection", rejection);
            return view;
        }
    }
}
