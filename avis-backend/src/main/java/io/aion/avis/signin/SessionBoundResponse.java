package io.aion.avis.signin;

import io.aion.avis.signin.access.Session;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;

/**
 * Aborts a response at the next write to its output stream after the session has ended. Otherwise an event stream could
 * continue for hours after sign-out.
 */
final class SessionBoundResponse extends HttpServletResponseWrapper {

    private final HttpServletRequest request;
    private final Session session;

    SessionBoundResponse(HttpServletRequest request, HttpServletResponse response, Session session) {
        super(response);
        this.request = request;
        this.session = session;
    }

    @Override
    public ServletOutputStream getOutputStream() throws IOException {
        return new SessionBoundStream(super.getOutputStream());
    }

    private void abortIfSessionEnded() throws IOException {
        if (session.hasEnded()) {
            if (request.isAsyncStarted()) {
                // The servlet container would otherwise keep the asynchronous request open.
                request.getAsyncContext().complete();
            }
            throw new IOException("the session has ended");
        }
    }

    private final class SessionBoundStream extends ServletOutputStream {

        private final ServletOutputStream out;

        SessionBoundStream(ServletOutputStream out) {
            this.out = out;
        }

        @Override
        public void write(int b) throws IOException {
            abortIfSessionEnded();
            out.write(b);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            abortIfSessionEnded();
            out.write(bytes, offset, length);
        }

        @Override
        public void flush() throws IOException {
            abortIfSessionEnded();
            out.flush();
        }

        @Override
        public void close() throws IOException {
            out.close();
        }

        @Override
        public boolean isReady() {
            return out.isReady();
        }

        @Override
        public void setWriteListener(WriteListener listener) {
            out.setWriteListener(listener);
        }
    }
}
