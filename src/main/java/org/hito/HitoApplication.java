package org.hito;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class HitoApplication {
    public static void main(String[] args) {
        if (AsciiClassPath.relaunch(HitoApplication.class, args)) {
            return;
        }
        HitoCommandLine.run(System.out, System.err, args).ifPresent(System::exit);
        SpringApplication.run(HitoApplication.class, args);
    }
}
