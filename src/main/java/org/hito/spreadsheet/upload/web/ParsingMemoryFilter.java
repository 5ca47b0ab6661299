package org.hito.spreadsheet.upload.web;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.hito.spreadsheet.file.ParsingMemory;
import org.hito.spreadsheet.file.SheetReader;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * A servlet filter that keeps the memory of a parsed spreadsheet reserved until the response is written, because the data
 * stay in memory that long.
 */
@Component
class ParsingMemoryFilter extends OncePerRequestFilter {

    private final ParsingMemory memory;

    ParsingMemoryFilter(SheetReader reader) {
        this.memory = reader.memory();
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        ParsingMemory.Lease lease = memory.lease();
        try (lease) {
            chain.doFilter(request, response);
        }
    }
}
