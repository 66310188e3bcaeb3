package io.aion.avis.signin;

import io.aion.avis.signin.access.Role;
import io.aion.avis.signin.access.Sessions;
import io.aion.spring.ApiGuard;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpStatus;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.annotation.web.configurers.HeadersConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.core.userdetails.UsernameNotFoundException;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.csrf.CsrfException;
import org.springframework.security.web.csrf.CsrfTokenRequestAttributeHandler;
import org.springframework.security.web.firewall.HttpFirewall;
import org.springframework.security.web.firewall.StrictHttpFirewall;

/** Authorizes remote requests: viewers may read, and operators may also make changes. */
@Configuration(proxyBeanMethods = false)
@EnableWebSecurity
class SecurityConfiguration {

    @Bean
    SecurityFilterChain signedIn(
            HttpSecurity http,
            Sessions sessions,
            ObjectProvider<OpenIdLogin> openIdLogin,
            SignInAudit audit,
            CallerResolver callers) {
        openIdLogin.ifAvailable(login -> login.addTo(http));
        return http.securityContext(
                        context -> context.securityContextRepository(new SessionContextRepository(sessions)))
                .csrf(csrf -> csrf.csrfTokenRepository(new SessionCsrfRepository())
                        .csrfTokenRequestHandler(new CsrfTokenRequestAttributeHandler())
                        .requireCsrfProtectionMatcher(SecurityConfiguration::needsCsrf))
                .authorizeHttpRequests(requests -> requests.requestMatchers(SecurityConfiguration::isSessionEndpoint)
                        .permitAll()
                        .requestMatchers(ApiGuard::isReadOnly)
                        .hasAnyRole(Role.VIEWER.name(), Role.OPERATOR.name())
                        .anyRequest()
                        .hasRole(Role.OPERATOR.name()))
                .exceptionHandling(handling -> handling.authenticationEntryPoint((request, response, _) -> {
                            audit.recordRejection(request, callers.resolve(request), HttpStatus.UNAUTHORIZED);
                            askForSignIn(response);
                        })
                        .accessDeniedHandler((request, response, reason) -> {
                            audit.recordRejection(request, callers.resolve(request), HttpStatus.FORBIDDEN);
                            refuse(response, reason);
                        }))
                // Leave HSTS to the domain's owner. Browsers would apply it to all ports and subdomains of the host,
                // which may include other devices.
                .headers(headers -> headers.httpStrictTransportSecurity(HeadersConfigurer.HstsConfig::disable))
                .sessionManagement(management -> management.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                .requestCache(AbstractHttpConfigurer::disable)
                .logout(AbstractHttpConfigurer::disable)
                .build();
    }

    /**
     * Allows encoded percent signs in paths, because user-defined names may contain them. This is safe because AION
     * decodes no path twice.
     */
    @Bean
    HttpFirewall firewall() {
        StrictHttpFirewall firewall = new StrictHttpFirewall();
        firewall.setAllowUrlEncodedPercent(true);
        return firewall;
    }

    /** Keeps Spring Security from generating a default user. */
    @Bean
    UserDetailsService nobody() {
        return name -> {
            throw new UsernameNotFoundException(name);
        };
    }

    /**
     * Selects the requests that need a CSRF token: those that have a session and may change something. Sign-in is
     * exempt, because it requires a secret and creates a new session.
     */
    private static boolean needsCsrf(HttpServletRequest request) {
        return !ApiGuard.isReadOnly(request)
                && SessionAuthentication.currentSession().isPresent()
                && !(isSessionEndpoint(request) && request.getMethod().equals("POST"));
    }

    private static boolean isSessionEndpoint(HttpServletRequest request) {
        return request.getRequestURI().equals(request.getContextPath() + SessionController.PATH);
    }

    private static void askForSignIn(HttpServletResponse response) throws IOException {
        ProblemResponses.write(
                response,
                HttpStatus.UNAUTHORIZED,
                "requests from another machine require a sign-in on the web page, or the token from"
                        + " AION_HOME/token as 'Authorization: Bearer TOKEN'");
    }

    private static void refuse(HttpServletResponse response, AccessDeniedException reason) throws IOException {
        ProblemResponses.write(
                response,
                HttpStatus.FORBIDDEN,
                reason instanceof CsrfException
                        ? "this page's session has expired; reload the page"
                        : "your role (viewer) may not change anything. To get the operator role, run 'aionctl web user add NAME --role operator'"
                                + " on the device.");
    }
}
